# Generated from helm/lograft with tls.enabled=false,sql.enabled=true. See docs/how-to/kubernetes.md.
---
# On a plaintext cluster the API has no login, so only Lograft's own pods and Prometheus may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lograft-sql
  labels: {app.kubernetes.io/name: lograft-sql}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lograft-sql}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: ["lograft","lograft-sql","lograft-admin"]}]
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "monitoring"}}
          podSelector:
            matchLabels: {"app.kubernetes.io/name":"prometheus"}
      ports: [{port: http}]
---
apiVersion: v1
kind: Service
metadata:
  name: lograft-sql
  labels: {app.kubernetes.io/name: lograft-sql}
spec:
  selector: {app.kubernetes.io/name: lograft-sql}
  ports: [{name: http, port: 8088, targetPort: http}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lograft-sql
  labels: {app.kubernetes.io/name: lograft-sql}
spec:
  # One server runs a service's queries.
  replicas: 1
  serviceName: lograft-sql
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-sql}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lograft-sql}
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
        - name: sql
          image: "lograft:0.3.0"
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          args:
            - sql
            - server
            - --bootstrap-server=lograft:9092
            - --set=bind.address=0.0.0.0
            - --set=state.dir=/var/lib/lograft/sql
            - --set=connect.url=http://lograft-connect:8083
            - --set=allow.plaintext=true
            - "--set=parallelism=1"
            - "--set=persistent.queries.max=8"
            - "--set=transient.queries.max=4"
          env:
            - name: LOGRAFT_HEAP_OPTS
              value: -Xmx1g
          ports: [{name: http, containerPort: 8088}]
          readinessProbe:
            httpGet: {path: /health, port: http, scheme: HTTP}
            timeoutSeconds: 15
          resources:
            limits:
              memory: 3584Mi
            requests:
              cpu: "1"
              memory: 3584Mi
          volumeMounts:
            - {name: state, mountPath: /var/lib/lograft}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
