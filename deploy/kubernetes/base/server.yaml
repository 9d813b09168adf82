apiVersion: apps/v1
kind: Deployment
metadata:
  name: image-cluster-ai-server
spec:
  replicas: 2
  minReadySeconds: 10
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: server
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 40 # more than ICA_STOP_DELAY + ICA_STOP_TIMEOUT
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
      containers:
        - name: server
          image: image-cluster-ai-api
          args: [serve]
          envFrom:
            - configMapRef:
                name: image-cluster-ai
            - secretRef:
                name: image-cluster-ai
          env:
            - {name: ICA_NO_JOBS, value: "true"}
            - {name: ICA_REQUIRE_KEY, value: "true"}
            # Without a CPU limit, it would start a thread for each of the node's processors.
            - {name: ICA_THREADS, value: "2"}
            # After SIGTERM, keep serving until the Service has stopped sending requests here.
            - {name: ICA_STOP_DELAY, value: "10"}
            - {name: ICA_STOP_TIMEOUT, value: "25"}
          ports:
            - {name: api, containerPort: 8001}
            - {name: web, containerPort: 8082}
          startupProbe:
            httpGet: {path: /livez, port: api}
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /readyz, port: api}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # Independent of the database: restarting the servers would not bring it back.
          livenessProbe:
            httpGet: {path: /livez, port: api}
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: cache, mountPath: /var/cache/image-cluster-ai}
            - {name: scratch, mountPath: /tmp, subPath: tmp}
            - {name: scratch, mountPath: /var/tmp, subPath: var-tmp}
      volumes:
        - {name: cache, emptyDir: {}}
        - {name: scratch, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata:
  name: image-cluster-ai
spec:
  selector:
    app.kubernetes.io/component: server
  ports:
    - {name: api, port: 8001, targetPort: api}
    - {name: web, port: 8082, targetPort: web}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: image-cluster-ai-server
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
