# lograft.yaml with TLS, logins and ACLs: kubectl apply -k kubernetes
# Needs the Secret lograft-tls with ca.pem and node.pem; docs/how-to/deploy.md shows how to create it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [lograft.yaml]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: lograft
      spec:
        template:
          spec:
            containers:
              - name: lograft
                env:
                  - {name: LOGRAFT_ALLOW_PLAINTEXT, value: "false"}
                  - {name: LOGRAFT_TLS_CERTIFICATE, value: /etc/lograft-tls/node.pem}
                  - {name: LOGRAFT_TLS_CA, value: /etc/lograft-tls/ca.pem}
                  - {name: LOGRAFT_SUPER_USERS, value: admin}
                startupProbe:
                  httpGet: {scheme: HTTPS}
                livenessProbe:
                  httpGet: {scheme: HTTPS}
                readinessProbe:
                  httpGet: {scheme: HTTPS}
                volumeMounts:
                  # Without subPath, so that the nodes see a renewed certificate.
                  - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
            volumes:
              - name: tls
                # Mode 0440: readable by the pod's fsGroup.
                secret: {secretName: lograft-tls, defaultMode: 288}
