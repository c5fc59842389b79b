{{- $name := include "lograft.name" . }}
{{- $admin := print $name "-admin" }}
{{- $pods := list }}
{{- range until (max 16 .Values.replicas | int) }}{{ $pods = append $pods (printf "%s-%d" $name .) }}{{ end -}}
# Performs the nodes' rolling updates, and guards drains. Run commands in it: kubectl exec deployment/{{ $admin }} -- lograft cluster health
apiVersion: apps/v1
kind: Deployment
{{ include "lograft.metadata" $admin }}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $admin }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ $admin }}}
    spec:
      {{- include "lograft.pod" . | nindent 6 }}
      serviceAccountName: {{ $admin }}
      containers:
        - name: admin
          {{- include "lograft.adminContainer" . | nindent 10 }}
          args: [kubernetes, supervise, {{ $name }}]
          volumeMounts: {{- include "lograft.clientMounts" . | nindent 12 }}
      volumes: {{- include "lograft.clientVolumes" (list . "admin") | nindent 8 }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "lograft.metadata" $admin }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "lograft.metadata" $admin }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets/status], resourceNames: [{{ $name }}], verbs: [patch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], resourceNames: [{{ $name }}], verbs: [get, patch]}
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [{{ join ", " $pods }}]
    verbs: [get, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    resourceNames: [{{ join ", " $pods }}]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "lograft.metadata" $admin }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $admin }}}
subjects: [{kind: ServiceAccount, name: {{ $admin }}}]
