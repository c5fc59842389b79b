# Generated from helm/lograft with tls.source=existing,connect.enabled=true. See docs/how-to/kubernetes.md.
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
            - --set=listeners=https://0.0.0.0:8083
            - --set=rest.advertised.host.name=$(POD_IP)
            - --command-config=/etc/lograft-tls/client.properties
            - --set=tls.certificate=/etc/lograft-tls/service.pem
            - --set=tls.forwarders=CN=lograft-sql
            # The workers call each other by IP address, which their certificate does not name. Its issuer is still verified.
            - --set=listeners.https.ssl.endpoint.identification.algorithm=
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
            httpGet: {path: /health, port: rest, scheme: HTTPS}
            timeoutSeconds: 15
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - name: tls
          secret:
            secretName: lograft-connect
            defaultMode: 288
            items:
              - {key: client.properties, path: client.properties}
              - {key: service.pem, path: service.pem}
