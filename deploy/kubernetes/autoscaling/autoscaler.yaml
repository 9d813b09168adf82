# Needs an adapter that offers the servers' queue length as an external metric: docs/servers.md.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: image-cluster-ai-worker
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: image-cluster-ai-worker
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - type: External
      external:
        metric:
          name: image_cluster_ai_queue_length
        target:
          type: AverageValue
          averageValue: "20" # jobs and batches of 64 images, waiting or running, per worker
