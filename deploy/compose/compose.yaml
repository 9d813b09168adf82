# Two servers behind a proxy, three workers, PostgreSQL with pgvector, and SeaweedFS as the S3 store.
# docs/servers.md has the steps. POSTGRES_PASSWORD and S3_SECRET_KEY come from the file .env here.
#
# Only this machine can reach it; ICA_PUBLISH=0.0.0.0 lets others in.
name: image-cluster-ai

x-service: &service
  restart: unless-stopped
  logging:
    driver: json-file
    options:
      max-size: 10m
      max-file: "3"
  security_opt:
    - no-new-privileges:true

x-s3-credentials: &s3-credentials
  AWS_ACCESS_KEY_ID: image-cluster-ai
  AWS_SECRET_ACCESS_KEY: ${S3_SECRET_KEY:?set it in .env}

x-settings: &settings
  <<: *s3-credentials
  AWS_ENDPOINT_URL: http://s3:8333
  AWS_REGION: us-east-1
  ICA_BLOBS: s3://photos/store
  ICA_COLLECTIONS: postgres://photos@postgres/photos
  PGPASSWORD: ${POSTGRES_PASSWORD:?set it in .env}

x-program: &program
  <<: *service
  image: image-cluster-ai-api
  pull_policy: never
  depends_on:
    postgres:
      condition: service_healthy
    create-bucket:
      condition: service_completed_successfully
  cap_drop:
    - ALL
  mem_limit: ${ICA_MEMORY:-2g}
  pids_limit: 512
  read_only: true
  stop_grace_period: 40s
  tmpfs:
    - /tmp:size=64m,mode=1777
  volumes: # anonymous, as they hold only disposable data
    - /var/cache/image-cluster-ai
    - /var/tmp

x-server: &server
  <<: *program
  command: [serve]
  environment:
    <<: *settings
    ICA_NO_JOBS: "true"
    ICA_REQUIRE_KEY: "true"
    ICA_STOP_DELAY: "5"
    ICA_STOP_TIMEOUT: "25"

services:
  proxy:
    <<: *service
    image: caddy:2.11.2-alpine
    cap_add:
      - NET_BIND_SERVICE # the binary has this file capability, and does not start without it
    cap_drop:
      - ALL
    ports:
      - "${ICA_PUBLISH:-127.0.0.1}:8001:8001"
      - "${ICA_PUBLISH:-127.0.0.1}:8082:8082"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro

  # Two services instead of two replicas, so that they can be updated one after the other.
  server-1: *server
  server-2: *server

  worker:
    <<: *program
    command: [worker]
    environment: *settings
    healthcheck:
      disable: true # the image's check needs HTTP
    deploy:
      replicas: 3

  postgres:
    <<: *service
    image: pgvector/pgvector:0.8.1-pg17
    # Each server may open 49 connections, and each worker 16.
    command: [postgres, -c, max_connections=200]
    environment:
      POSTGRES_DB: photos
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
      POSTGRES_USER: photos
    healthcheck:
      # Over TCP: during its first start, the image runs a temporary server on the socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=photos]
      interval: 5s
      start_period: 60s
    configs:
      - source: create-extension
        target: /docker-entrypoint-initdb.d/create-extension.sql
    shm_size: 1g
    volumes:
      - database:/var/lib/postgresql/data

  s3:
    <<: *service
    image: chrislusf/seaweedfs:4.18
    command: [server, -s3, -ip=s3, -ip.bind=0.0.0.0, -master.telemetry=false]
    environment: *s3-credentials
    healthcheck:
      test: [CMD, curl, --fail, --silent, "http://127.0.0.1:8333/healthz"]
      interval: 5s
      start_period: 60s
    volumes:
      - objects:/data

  create-bucket:
    <<: *service
    image: chrislusf/seaweedfs:4.18
    restart: "no"
    depends_on:
      s3:
        condition: service_healthy
    environment:
      <<: *s3-credentials
      BUCKET_URL: http://s3:8333/photos
    entrypoint: [sh, -c]
    command:
      - |
        s3() {
          curl --fail --silent --show-error --aws-sigv4 aws:amz:us-east-1:s3 \
            --user "$$AWS_ACCESS_KEY_ID:$$AWS_SECRET_ACCESS_KEY" "$$@" "$$BUCKET_URL"
        }
        s3 --head >/dev/null 2>&1 || s3 --request PUT

configs:
  create-extension:
    content: CREATE EXTENSION vector;

volumes:
  database:
  objects:
