apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata: {name: library}
spec:
  templates:
  - name: pair
    dag:
      tasks:
      - {name: b, template: pod, dependencies: [a]}
      - {name: a, template: pod}
  - name: pod
    container: &small
      resources: {limits: {cpu: 500m, memory: 129M}}
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
spec:
  entrypoint: main
  onExit: rest
  arguments: {parameters: [{name: count, value: 2}]}
  templates:
  - name: main
    steps:
    - - name: split
        template: work
        arguments: {parameters: [{name: cpu, value: "{{item}}"}]}
        withItems: [2, 4]
    - - name: sub
        templateRef: {name: library, template: pair}
      - name: count
        template: work
        withSequence: {count: "{{workflow.parameters.count}}"}
    - - {name: last, template: work, withParam: "{{steps.sub.outputs.result}}", when: "1 > 0"}
      - {name: again, template: main}
  - name: work
    inputs: {parameters: [{name: cpu, default: 3}]}
    script:
      resources:
        <<: {requests: {cpu: "{{inputs.parameters.cpu}}", memory: 1Gi}}
  - name: rest
    suspend: {duration: 2m}
