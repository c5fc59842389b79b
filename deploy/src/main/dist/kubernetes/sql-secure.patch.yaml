# Generated from helm/lograft with tls.source=existing,sql.enabled=true. See docs/how-to/kubernetes.md.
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
            - --set=connect.url=https://lograft-connect:8083
            - --command-config=/etc/lograft-tls/client.properties
            - --set=tls.certificate=/etc/lograft-tls/service.pem
            - "--set=parallelism=1"
            - "--set=persistent.queries.max=8"
            - "--set=transient.queries.max=4"
          env:
            - name: LOGRAFT_HEAP_OPTS
              value: -Xmx1g
          ports: [{name: http, containerPort: 8088}]
          readinessProbe:
            httpGet: {path: /health, port: http, scheme: HTTPS}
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
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - name: tls
          secret:
            secretName: lograft-sql
            defaultMode: 288
            items:
              - {key: client.properties, path: client.properties}
              - {key: service.pem, path: service.pem}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
