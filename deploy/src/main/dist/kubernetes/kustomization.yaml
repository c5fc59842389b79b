# The cluster with TLS, logins and ACLs: kubectl apply -k kubernetes
# Needs the Secrets lograft-tls and lograft-admin; docs/how-to/kubernetes.md shows how to create them.
# For Connect, add connect.yaml to the resources, and `patches: [{path: connect-secure.patch.yaml}]`. SQL works the same way.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [lograft-secure.yaml]
