apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 18
  template:
    spec:
      containers:
      - {name: api, resources: {requests: {cpu: "1"}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 8
  template:
    spec:
      containers:
      - {name: worker, resources: {requests: {cpu: "2"}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  replicas: 3
  template:
    spec:
      containers:
      - {name: db, resources: {requests: {cpu: "3"}}}
