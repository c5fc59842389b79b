{{- $name := include "lograft.name" . -}}
# Gives each pod its name, also before it is ready: nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {app.kubernetes.io/name: {{ $name }}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: {{ $name }}}
  ports:
    - {name: client, port: 9092}
    - {name: node, port: 9093}
    - {name: raft, port: 9094}
    - {name: http, port: 9095}
---
# Clients bootstrap here, and then connect to the pods by name.
apiVersion: v1
kind: Service
{{ include "lograft.metadata" $name }}
spec:
  selector: {app.kubernetes.io/name: {{ $name }}}
  ports:
    - {name: client, port: 9092, targetPort: client}
    {{- if .Values.schemaRegistry.enabled }}
    - {name: registry, port: 9095, targetPort: http}
    {{- end }}
{{- range $id, $address := .Values.external.addresses | default list | chunk (int .Values.replicas) | first }}
{{- $external := $.Values.external }}
{{- $port := splitList ":" $address | last }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  labels: {app.kubernetes.io/name: {{ $name }}}
  annotations: {{ toJson $external.annotations | replace "{host}" (splitList ":" $address | first) }}
spec:
  type: {{ $external.type }}
  # A node leads partitions before its pod is ready, and while it shuts down.
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}}
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  ports:
    - {name: external, port: {{ $port }}, targetPort: 19092{{ if eq $external.type "NodePort" }}, nodePort: {{ $port }}{{ end }}}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "lograft.metadata" $name }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: {{ $name }}}
  policyTypes: [Ingress]
  ingress:
    - from: [{namespaceSelector: {}}]
      ports: [{port: client}{{ if .Values.schemaRegistry.enabled }}, {port: http}{{ end }}]
    - from: {{- include "lograft.peers" (list $name) | nindent 8 }}
      ports: [{port: node}, {port: raft}]
    # For Prometheus and `lograft doctor`.
    - from:
        {{- include "lograft.peers" (list $name (print $name "-admin")) | nindent 8 }}
        {{- include "lograft.prometheus" (list . "") | nindent 8 }}
      ports: [{port: http}]
    {{- if ne .Values.external.type "none" }}
    - ports: [{port: external}]
    {{- end }}
{{- end }}
