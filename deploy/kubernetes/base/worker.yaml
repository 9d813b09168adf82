apiVersion: apps/v1
kind: Deployment
metadata:
  name: image-cluster-ai-worker
spec:
  replicas: 3
  minReadySeconds: 10 # a worker that cannot start exits, which halts the update
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/component: worker
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 40 # on SIGTERM it hands its job back and exits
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
              app.kubernetes.io/component: worker
      containers:
        - name: worker
          image: image-cluster-ai-api
          args: [worker]
          envFrom:
            - configMapRef:
                name: image-cluster-ai
            - secretRef:
                name: image-cluster-ai
          env:
            # Without a CPU limit, it would start a thread for each of the node's processors.
            - name: ICA_THREADS
              valueFrom:
                resourceFieldRef: {resource: requests.cpu}
          resources:
            requests:
              cpu: "2"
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
