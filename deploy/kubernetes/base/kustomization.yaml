# Servers and workers on a PostgreSQL database and an S3 bucket that you provide.
# docs/servers.md has the steps, and what goes into the secret "image-cluster-ai".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - server.yaml
  - worker.yaml

labels:
  - pairs:
      app.kubernetes.io/name: image-cluster-ai
    includeSelectors: true

images:
  - name: image-cluster-ai-api
    newName: registry.example.org/image-cluster-ai-api
    newTag: 0.7.0

# The generated name has a hash of the content, so a change here starts a rolling update.
configMapGenerator:
  - name: image-cluster-ai
    literals:
      - ICA_COLLECTIONS=postgres://photos@postgres.example.org/photos
      - ICA_BLOBS=s3://photos/store
      - ICA_LOG_FORMAT=json
      - AWS_ENDPOINT_URL=https://s3.example.org
      - AWS_REGION=us-east-1
