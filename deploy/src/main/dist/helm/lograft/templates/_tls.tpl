{{- /* One of none, accept, dial and require. */}}
{{- define "lograft.tlsMode" -}}
{{ ternary (get (default dict .Values.config) "tls.mode" | default "require") "none" .Values.tls.enabled }}
{{- end }}

{{- /* Non-empty if the chart's clients use TLS. Nodes of the neighbouring modes must accept them, in both directions of a change. */}}
{{- define "lograft.secure" -}}
{{ if has (include "lograft.tlsMode" .) (list "dial" "require") }}true{{ end }}
{{- end }}

{{- /* Takes the root and one of nodes, admin, connect, sql and prometheus. */}}
{{- define "lograft.secret" -}}
{{ get (default dict (first .).Values.tls.secrets) (last .) | default (printf "%s-%s" (include "lograft.name" (first .)) (last . | replace "nodes" "tls")) }}
{{- end }}

{{- /* The services that are enabled, separated by blanks. */}}
{{- define "lograft.services" -}}
{{ if .Values.connect.enabled }}connect {{ end }}{{ if .Values.sql.enabled }}sql{{ end }}
{{- end }}

{{- /* The users that need a client certificate, as a JSON list. */}}
{{- define "lograft.users" -}}
{{ printf "admin %s %s" (include "lograft.services" .) (ternary "prometheus" "" .Values.monitoring.serviceMonitor) | splitList " " | compact | toJson }}
{{- end }}

{{- /* The hosts of a server certificate, separated by commas. Takes the root and one of nodes, connect and sql. */}}
{{- define "lograft.hosts" -}}
{{- $root := first . }}
{{- $name := printf "%s-%s" (include "lograft.name" $root) (last .) | trimSuffix "-nodes" }}
{{- $namespace := $root.Release.Namespace }}
{{- $hosts := list $name (printf "%s.%s" $name $namespace) (printf "%s.%s.svc" $name $namespace) (printf "%s.%s.svc.cluster.local" $name $namespace) "localhost" "127.0.0.1" }}
{{- if eq (last .) "nodes" }}
{{- $hosts = concat $hosts (list (printf "*.%s-nodes" $name) (printf "*.%s-nodes.%s.svc" $name $namespace)) $root.Values.tls.extraHosts }}
{{- range until (max 16 $root.Values.replicas | int) }}{{ $hosts = append $hosts (printf "127.0.%d.1" .) }}{{ end }}
{{- range $root.Values.external.addresses }}{{ $hosts = append $hosts (splitList ":" . | first) }}{{ end }}
{{- end }}
{{- $hosts | uniq | join "," }}
{{- end }}

{{- /*
The volume `tls`, with the same files for every source. Takes the root and one of nodes, admin, connect and sql.
Listing the keys holds a pod back until they exist. Mode 288 (0440) lets the pod's fsGroup read them.
*/}}
{{- define "lograft.tlsVolume" -}}
{{- $root := first . }}
{{- $who := last . }}
{{- $secret := include "lograft.secret" . -}}
- name: tls
{{- if ne $root.Values.tls.source "cert-manager" }}
  secret:
    secretName: {{ $secret }}
    defaultMode: 288
    items:
      {{- range include "lograft.keys" $who | splitList " " }}
      - {key: {{ . }}, path: {{ . }}}
      {{- end }}
{{- else }}
  projected:
    defaultMode: 288
    sources:
      - secret:
          name: {{ $secret }}
          items: [{key: ca.crt, path: ca.pem}, {key: tls-combined.pem, path: {{ ternary "node" "client" (eq $who "nodes") }}.pem}]
      {{- if ne $who "nodes" }}
      - configMap: {name: {{ include "lograft.name" $root }}-client}
      {{- end }}
      {{- if has $who (list "connect" "sql") }}
      - secret:
          name: {{ $secret }}-server
          items: [{key: tls-combined.pem, path: service.pem}]
      {{- end }}
{{- end }}
{{- end }}

{{- /* The keys that a generated or existing Secret must have, separated by blanks. */}}
{{- define "lograft.keys" -}}
{{ get (dict "nodes" "ca.pem node.pem" "admin" "client.properties" "prometheus" "ca.pem prometheus.pem") . | default "client.properties service.pem" }}
{{- end }}

{{- /* The mounts of a pod that is a client. Without subPath, so that renewed certificates appear. */}}
{{- define "lograft.clientMounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if include "lograft.secure" . }}
- {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
{{- end }}
{{- end }}

{{- /* Takes the root and one of admin, connect and sql. */}}
{{- define "lograft.clientVolumes" -}}
{{ include "lograft.tmp" . }}
{{- if include "lograft.secure" (first .) }}
{{ include "lograft.tlsVolume" . }}
{{- end }}
{{- end }}

{{- /* The part of a container that runs commands as the user admin. */}}
{{- define "lograft.adminContainer" -}}
{{ include "lograft.container" . }}
{{- $name := include "lograft.name" . }}
{{- $servers := list }}
{{- range until (int .Values.voters) }}{{ $servers = append $servers (printf "%s-%d.%s-nodes:9092" $name . $name) }}{{ end }}
env:
  - {name: HOME, value: /tmp}
  - {name: LOGRAFT_BOOTSTRAP_SERVER, value: {{ join "," $servers | quote }}}
  {{- if include "lograft.secure" . }}
  - {name: LOGRAFT_COMMAND_CONFIG, value: /etc/lograft-tls/client.properties}
  {{- end }}
  # A replaced pod has a new address.
  - {name: LOGRAFT_JVM_OPTS, value: -Dsun.net.inetaddr.ttl=3 -Dsun.net.inetaddr.negative.ttl=3}
resources: {{- toYaml .Values.admin.resources | nindent 2 }}
{{- end }}
