{{- /* A worker's arguments and environment. Takes the root, and whether the worker only validates them. */}}
{{- define "lograft.worker" -}}
{{- $root := first . }}
{{- $dryRun := last . }}
{{- $name := include "lograft.name" $root }}
{{- $secure := include "lograft.secure" $root -}}
args:
  - connect
  - worker
  {{- if $dryRun }}
  - --dry-run
  {{- end }}
  - --bootstrap-server={{ $name }}:9092
  - --plugin-dir=/opt/lograft/plugins
  - --set=listeners=http{{ if $secure }}s{{ end }}://0.0.0.0:8083
  - --set=rest.advertised.host.name=$(POD_IP)
  {{- if $secure }}
  {{- if $dryRun }}
  # The Secret with the login may not exist yet.
  - --set=security.protocol=SSL
  {{- else }}
  - --command-config=/etc/lograft-tls/client.properties
  {{- end }}
  - --set=tls.certificate=/etc/lograft-tls/service.pem
  - --set=tls.forwarders=CN={{ $name }}-sql
  # The workers call each other by IP address, which their certificate does not name. Its issuer is still verified.
  - --set=listeners.https.ssl.endpoint.identification.algorithm=
  {{- end }}
  # Otherwise a worker that starts before the last node would create its topics with fewer replicas.
  {{- range list "config" "offset" "status" }}
  - --set={{ . }}.storage.replication.factor={{ min 3 $root.Values.replicas }}
  {{- end }}
  {{- with $root.Values.connect.config }}{{ include "lograft.settings" . | trim | nindent 2 }}{{ end }}
env:
  - name: POD_IP
    valueFrom: {fieldRef: {fieldPath: status.podIP}}
  {{- with $root.Values.connect.env }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}
