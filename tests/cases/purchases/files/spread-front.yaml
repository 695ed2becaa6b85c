apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 40
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: front}}}
      containers:
      - {name: front, resources: {requests: {cpu: 4, memory: 4Gi}}}
