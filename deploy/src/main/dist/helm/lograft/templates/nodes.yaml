{{- $name := include "lograft.name" . }}
{{- $properties := include "lograft.properties" . }}
{{- $external := ne .Values.external.type "none" }}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled -}}
apiVersion: v1
kind: ConfigMap
{{ include "lograft.metadata" $name }}
  annotations:
    # The chart compares an upgrade's values with these.
    lograft.io/voters: {{ quote .Values.voters }}
    lograft.io/tls-source: {{ ternary .Values.tls.source "none" .Values.tls.enabled }}
    lograft.io/tls-mode: {{ include "lograft.tlsMode" . | quote }}
data:
  node.properties: | {{- trim $properties | nindent 4 }}
  {{- range $id, $address := .Values.external.addresses }}
  node-{{ $id }}.properties: | {{- printf "%sadvertised.listeners=EXTERNAL://%s" $properties $address | nindent 4 }}
  {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "lograft.metadata" $name }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.replicas }}
  # One node alone is no majority, and would never be ready.
  podManagementPolicy: Parallel
  # Kubernetes' rolling update can stop a node while another is down. {{ $name }}-admin replaces the pods instead.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $name }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ $name }}}
      annotations:
        lograft.io/options: {{ print $properties .Values.external.addresses | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "lograft.pod" . | nindent 6 }}
      {{- with get (default dict .Values.tieredStorage) "serviceAccountName" }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      # A node takes up to 10 s to transfer its leaderships.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          {{- $term := printf "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: %s}}}" $name }}
          {{- if eq .Values.podAntiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - {{ $term }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {{ $term }}}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: {{ $name }}}
      containers:
        - name: lograft
          {{- include "lograft.container" . | nindent 10 }}
          args: [server, --config, "/etc/lograft/node{{ if $external }}-$(LOGRAFT_NODE_ID){{ end }}.properties"]
          env:
            - name: LOGRAFT_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            {{- include "lograft.nodeEnv" . | nindent 12 }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: node, containerPort: 9093}
            - {name: raft, containerPort: 9094}
            - {name: http, containerPort: 9095}
            {{- if $external }}
            - {name: external, containerPort: 19092}
            {{- end }}
          # A node that recovers its logs is live long before it is ready.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Ready means in sync again: only then may an update or a drain stop the next node.
          readinessProbe:
            httpGet: {path: /health/caught-up, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            # New clients are sent elsewhere before the graceful shutdown begins.
            preStop: {exec: {command: [sleep, "3"]}}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/lograft}
            - {name: config, mountPath: /etc/lograft, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.tls.enabled }}
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        {{- include "lograft.tmp" . | nindent 8 }}
        {{- if .Values.tls.enabled }}{{ include "lograft.tlsVolume" (list . "nodes") | nindent 8 }}{{ end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  # Kubernetes keeps these claims when pods or the StatefulSet are deleted.
  volumeClaimTemplates:
    - metadata: {name: data}
      {{- include "lograft.claim" .Values.storage | nindent 6 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "lograft.metadata" $name }}
spec:
  # {{ $name }}-admin sets maxUnavailable: 1 while any node may stop, otherwise 0. Until then no pod can be evicted.
  # A value here would reopen the budget with each upgrade, or conflict with that of the admin pod.
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $name }}}
