apiVersion: v1
kind: NodeList
items:
- metadata: {name: a}
  spec: {taints: [{key: nvidia.com/gpu, effect: NoSchedule}]}
  status: {allocatable: {cpu: 3920m, memory: 2097152Ki, nvidia.com/gpu: "1"}, capacity: {cpu: "4", memory: 4Gi}}
- metadata: {name: b}
  spec: {unschedulable: true}
  status: {allocatable: {cpu: "2", memory: 1Gi}}
