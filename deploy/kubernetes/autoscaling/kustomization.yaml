# The base, with as many workers as the queue needs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - ../base
  - autoscaler.yaml

patches:
  - target: {kind: Deployment, name: image-cluster-ai-worker}
    patch: |
      - {op: remove, path: /spec/replicas}
