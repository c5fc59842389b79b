{{- if .Values.scalePolicy.enabled }}
{{- $name := include "lograft.name" . }}
{{- $policy := ternary (print $name "-scale") (printf "%s-scale.%s" $name .Release.Namespace) .Values.scalePolicy.allNamespaces -}}
# Refuses to scale down past a voter, or a broker that has not been decommissioned. Scaling to zero stops the cluster and keeps its data.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
spec:
  matchConstraints:
    {{- if not .Values.scalePolicy.allNamespaces }}
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    {{- end }}
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale], resourceNames: [{{ $name }}]}
  matchConditions:
    - name: scaling-down
      expression: object.spec.?replicas.orValue(0) > 0 && object.spec.replicas < oldObject.spec.?replicas.orValue(0)
  variables:
    - {name: notes, expression: "oldObject.metadata.?annotations.orValue({})"}
  validations:
    # The scale subresource does not carry the annotations.
    - expression: request.?subResource.orValue('') != 'scale'
      messageExpression: >-
        'decommission the brokers, then lower replicas with helm upgrade, or with: kubectl patch statefulset {{ $name }} -p \'{"spec":{"replicas":'
        + string(object.spec.replicas) + '}}\''
    - expression: >-
        variables.notes[?'lograft.io/replicas-checked'].orValue('') == string(oldObject.spec.replicas)
        && object.spec.replicas >= int(variables.notes['lograft.io/replicas-needed'])
      messageExpression: >-
        'a pod from {{ $name }}-' + string(object.spec.replicas) + ' on is a voter or has not been decommissioned, or {{ $name }}-admin has not
        confirmed it yet; run lograft broker decommission ID for each, and try again'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}
spec:
  policyName: {{ $policy }}
  validationActions: [Deny]
{{- end }}
