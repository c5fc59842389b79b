# Adds TLS and logins to sql.yaml. In kustomization.yaml, add sql.yaml to the resources, and `- path: sql-secure.patch.yaml` to the patches.
# Create the two files as docs/sql/server.md shows, and then their Secret:
#   kubectl create secret generic lograft-sql --from-file=client.properties=tls/sql.properties --from-file=service.pem=tls/services/lograft-sql.pem
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lograft-sql
spec:
  template:
    spec:
      containers:
        - name: sql
          args:
            - sql
            - server
            - --bootstrap-server=lograft:9092
            - --command-config=/etc/lograft-tls/client.properties
            - --set=tls.certificate=/etc/lograft-tls/service.pem
            - --set=bind.address=0.0.0.0
            - --set=state.dir=/var/lib/lograft/sql
            - --set=connect.url=https://lograft-connect:8083
            - --set=transient.queries.max=4
            - --set=persistent.queries.max=8
          readinessProbe:
            httpGet: {scheme: HTTPS}
          volumeMounts:
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
      volumes:
        - name: tls
          # Mode 0440: readable by the pod's fsGroup.
          secret: {secretName: lograft-sql, defaultMode: 288}
