apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata: {name: train, namespace: ml, creationTimestamp: "2026-03-02T09:00:00Z", labels: {workflows.argoproj.io/workflow: w}}
  spec:
    nodeName: a
    initContainers:
    - {name: proxy, restartPolicy: Always, resources: {requests: {cpu: 500m}}}
    - {name: fetch, resources: {requests: {cpu: "1", memory: 8Gi}}}
    containers:
    - {name: main, resources: {requests: {cpu: 1500m, memory: 1Gi}, limits: {nvidia.com/gpu: "1"}}}
  status:
    phase: Succeeded
    startTime: "2026-03-02T09:00:32Z"
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T09:00:30Z"}
    containerStatuses:
    - state: {terminated: {finishedAt: "2026-03-02T09:10:30Z"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web, namespace: shop, creationTimestamp: "2026-03-02T09:01:00Z"}
  spec: {nodeName: b, containers: [{name: web, resources: {limits: {cpu: "3"}}}]}
  status: {phase: Running, startTime: "2026-03-02T09:01:00Z"}
- apiVersion: v1
  kind: Pod
  metadata: {name: late, namespace: shop, creationTimestamp: "2026-03-02T09:02:00Z"}
  spec: {containers: [{name: web}]}
  status: {phase: Pending}
kind: List
