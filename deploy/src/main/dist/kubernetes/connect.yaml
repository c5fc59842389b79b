# Generated from helm/lograft with tls.enabled=false,connect.enabled=true. See docs/how-to/kubernetes.md.
---
# On a plaintext cluster the API has no login, so only Lograft's own pods and Prometheus may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lograft-connect
  labels: {app.kubernetes.io/name: lograft-connect}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lograft-connect}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: ["lograft","lograft-connect","lograft-sql","lograft-admin"]}]
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "monitoring"}}
          podSelector:
            matchLabels: {"app.kubernetes.io/name":"prometheus"}
      ports: [{port: rest}]
---
apiVersion: v1
kind: Service
metadata:
  name: lograft-connect
  labels: {app.kubernetes.io/name: lograft-connect}
spec:
  selector: {app.kubernetes.io/name: lograft-connect}
  ports: [{name: rest, port: 8083, targetPort: rest}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lograft-connect
  labels: {app.kubernetes.io/name: lograft-connect}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-connect}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lograft-connect}
    spec:
      # A Service's variables would begin with LOGRAFT_, like those of options.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      containers:
        - name: connect
          image: "lograft:0.3.0"
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          args:
            - connect
            - worker
            - --bootstrap-server=lograft:9092
            - --plugin-dir=/opt/lograft/plugins
            - --set=listeners=http://0.0.0.0:8083
            - --set=rest.advertised.host.name=$(POD_IP)
            # Otherwise a worker that starts before the last node would create its topics with fewer replicas.
            - --set=config.storage.replication.factor=3
            - --set=offset.storage.replication.factor=3
            - --set=status.storage.replication.factor=3
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: LOGRAFT_HEAP_OPTS
              value: -Xmx512m
          ports: [{name: rest, containerPort: 8083}]
          readinessProbe:
            httpGet: {path: /health, port: rest, scheme: HTTP}
            timeoutSeconds: 15
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
