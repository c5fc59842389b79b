{{- if and .Values.tls.enabled (eq .Values.tls.source "cert-manager") }}
{{- $name := include "lograft.name" . -}}
apiVersion: v1
kind: ConfigMap
{{ include "lograft.metadata" (print $name "-client") }}
data:
  client.properties: |
    security.protocol=SSL
    ssl.truststore.type=PEM
    ssl.truststore.location=/etc/lograft-tls/ca.pem
    ssl.keystore.type=PEM
    ssl.keystore.location=/etc/lograft-tls/client.pem
{{- if not .Values.tls.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "lograft.metadata" (print $name "-self-signed") }}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "lograft.metadata" (print $name "-ca") }}
spec:
  secretName: {{ $name }}-ca
  isCA: true
  commonName: {{ $name }} CA
  duration: 87600h
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
  issuerRef: {name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "lograft.metadata" (print $name "-ca") }}
spec: {ca: {secretName: {{ $name }}-ca}}
{{- end }}
{{- $certificates := list (dict "secret" (print $name "-tls") "name" $name "hosts" "nodes") }}
{{- range include "lograft.users" . | fromJsonArray }}
{{- $secret := printf "%s-%s" $name . }}
{{- $certificates = append $certificates (dict "secret" $secret "name" .) }}
{{- if has . (list "connect" "sql") }}
{{- $certificates = append $certificates (dict "secret" (print $secret "-server") "name" $secret "hosts" .) }}
{{- end }}
{{- end }}
{{- range $certificates }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "lograft.metadata" .secret }}
spec:
  secretName: {{ .secret }}
  commonName: {{ .name }}
  duration: 8760h
  # Kafka's clients read only PKCS#8, from the file that has the certificate.
  privateKey: {algorithm: ECDSA, encoding: PKCS8}
  additionalOutputFormats: [{type: CombinedPEM}]
  issuerRef: {{ $.Values.tls.issuerRef | default (dict "name" (print $name "-ca")) | toJson }}
  usages: [digital signature, client auth{{ if .hosts }}, server auth{{ end }}]
  {{- if .hosts }}
  {{- $names := list }}
  {{- $addresses := list }}
  {{- range include "lograft.hosts" (list $ .hosts) | splitList "," }}
  {{- if regexMatch "^[0-9.]+$|:" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
  {{- end }}
  dnsNames: {{ toJson $names }}
  ipAddresses: {{ toJson $addresses }}
  {{- if eq .hosts "nodes" }}
  subject: {organizationalUnits: [lograft-node]}
  {{- end }}
  {{- end }}
{{- end }}
{{- end }}
