{{- /* The options that all nodes share. A pod's environment overrides them. */}}
{{- define "lograft.properties" -}}
{{- $name := include "lograft.name" . }}
{{- $voters := list }}
{{- range until (int .Values.voters) }}{{ $voters = append $voters (printf "%d@%s-%d.%s-nodes:9094" . $name . $name) }}{{ end }}
{{- $options := dict "quorum.voters" (join "," $voters) "data.dir" "/var/lib/lograft" "bind.address" "0.0.0.0" }}
{{- if include "lograft.secure" . }}
{{- if .Values.connect.enabled }}{{ $_ := set $options "console.connect.url" (printf "https://%s-connect:8083" $name) }}{{ end }}
{{- if .Values.sql.enabled }}{{ $_ := set $options "console.sql.url" (printf "https://%s-sql:8088" $name) }}{{ end }}
{{- else if .Values.schemaRegistry.enabled }}
{{- $_ := set $options "schema.registry.enabled" "true" }}
{{- $_ := set $options "console.hosts" (printf "%[1]s,%[1]s.%[2]s,%[1]s.%[2]s.svc,%[1]s.%[2]s.svc.cluster.local" $name .Release.Namespace) }}
{{- end }}
{{- range $key, $value := pick (default dict .Values.tieredStorage) "url" "endpoint" "region" }}
{{- if $value }}{{ $_ := set $options (print "remote.storage." $key) $value }}{{ end }}
{{- end }}
{{- range $key, $value := .Values.config }}{{ $_ := set $options $key $value }}{{ end }}
{{- range $key, $value := omit $options "super.users" "tls.mode" }}
{{- $key }}={{ include "lograft.text" $value | replace "\\" "\\\\" | replace "\n" "\\n" }}{{ "\n" }}
{{- end }}
{{- end }}

{{- /* A node's environment after LOGRAFT_NODE_ID. TLS is set here, so that a container that restarts keeps its pod's mode. */}}
{{- define "lograft.nodeEnv" -}}
{{- $name := include "lograft.name" . -}}
- name: POD_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
- name: LOGRAFT_ADVERTISED_HOST
  value: {{ $name }}-$(LOGRAFT_NODE_ID).{{ $name }}-nodes.$(POD_NAMESPACE).svc
{{- with .Values.rackLabel }}
- name: LOGRAFT_RACK
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ . }}']"}}
{{- end }}
{{- if eq .Values.external.type "none" }}
# For clients outside the cluster: kubectl port-forward {{ $name }}-N 19092 --address 127.0.N.1, for each pod N.
- {name: LOGRAFT_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://127.0.0.1:19092"}
- {name: LOGRAFT_ADVERTISED_LISTENERS, value: "EXTERNAL://127.0.$(LOGRAFT_NODE_ID).1:19092"}
{{- else }}
- {name: LOGRAFT_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://:19092"}
{{- end }}
{{- if .Values.tls.enabled }}
{{- $users := get (default dict .Values.config) "super.users" }}
- {name: LOGRAFT_TLS_CERTIFICATE, value: /etc/lograft-tls/node.pem}
- {name: LOGRAFT_TLS_CA, value: /etc/lograft-tls/ca.pem}
- {name: LOGRAFT_SUPER_USERS, value: {{ ternary (print "User:admin;" $users) (print "admin," $users | trimSuffix ",") (contains "User:" $users) | toJson }}}
{{- with get (default dict .Values.config) "tls.mode" }}
- {name: LOGRAFT_TLS_MODE, value: {{ quote . }}}
{{- end }}
{{- end }}
{{- if ne (include "lograft.tlsMode" .) "require" }}
- {name: LOGRAFT_ALLOW_PLAINTEXT, value: "true"}
{{- end }}
{{- with $secret := get (default dict .Values.tieredStorage) "credentialsSecret" }}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
- name: {{ . }}
  valueFrom: {secretKeyRef: {name: {{ quote $secret }}, key: {{ . }}}}
{{- end }}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}
