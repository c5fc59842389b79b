# Generated from helm/lograft with tls.source=existing. See docs/how-to/kubernetes.md.
---
# Refuses to scale down past a voter, or a broker that has not been decommissioned. Scaling to zero stops the cluster and keeps its data.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: lograft-scale
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale], resourceNames: [lograft]}
  matchConditions:
    - name: scaling-down
      expression: object.spec.?replicas.orValue(0) > 0 && object.spec.replicas < oldObject.spec.?replicas.orValue(0)
  variables:
    - {name: notes, expression: "oldObject.metadata.?annotations.orValue({})"}
  validations:
    # The scale subresource does not carry the annotations.
    - expression: request.?subResource.orValue('') != 'scale'
      messageExpression: >-
        'decommission the brokers, then lower replicas with helm upgrade, or with: kubectl patch statefulset lograft -p \'{"spec":{"replicas":'
        + string(object.spec.replicas) + '}}\''
    - expression: >-
        variables.notes[?'lograft.io/replicas-checked'].orValue('') == string(oldObject.spec.replicas)
        && object.spec.replicas >= int(variables.notes['lograft.io/replicas-needed'])
      messageExpression: >-
        'a pod from lograft-' + string(object.spec.replicas) + ' on is a voter or has not been decommissioned, or lograft-admin has not
        confirmed it yet; run lograft broker decommission ID for each, and try again'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: lograft-scale
spec:
  policyName: lograft-scale
  validationActions: [Deny]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lograft
  labels: {app.kubernetes.io/name: lograft}
spec:
  # lograft-admin sets maxUnavailable: 1 while any node may stop, otherwise 0. Until then no pod can be evicted.
  # A value here would reopen the budget with each upgrade, or conflict with that of the admin pod.
  selector:
    matchLabels: {app.kubernetes.io/name: lograft}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: lograft
  labels: {app.kubernetes.io/name: lograft}
  annotations:
    # The chart compares an upgrade's values with these.
    lograft.io/voters: "3"
    lograft.io/tls-source: existing
    lograft.io/tls-mode: "require"
data:
  node.properties: |
    bind.address=0.0.0.0
    data.dir=/var/lib/lograft
    quorum.voters=0@lograft-0.lograft-nodes:9094,1@lograft-1.lograft-nodes:9094,2@lograft-2.lograft-nodes:9094
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lograft
  labels: {app.kubernetes.io/name: lograft}
spec:
  serviceName: lograft-nodes
  replicas: 3
  # One node alone is no majority, and would never be ready.
  podManagementPolicy: Parallel
  # Kubernetes' rolling update can stop a node while another is down. lograft-admin replaces the pods instead.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: lograft}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lograft}
      annotations:
        lograft.io/options: "7e9c9346de79701684dd3cd0708c1866d4f75bde2f525db61c02ac8d032cd681"
    spec:
      # A Service's variables would begin with LOGRAFT_, like those of options.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # A node takes up to 10 s to transfer its leaderships.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: lograft}}}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: lograft}
      containers:
        - name: lograft
          image: "lograft:0.3.0"
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          args: [server, --config, "/etc/lograft/node.properties"]
          env:
            - name: LOGRAFT_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: LOGRAFT_ADVERTISED_HOST
              value: lograft-$(LOGRAFT_NODE_ID).lograft-nodes.$(POD_NAMESPACE).svc
            - name: LOGRAFT_RACK
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            # For clients outside the cluster: kubectl port-forward lograft-N 19092 --address 127.0.N.1, for each pod N.
            - {name: LOGRAFT_LISTENERS, value: "INTERNAL://:9092,EXTERNAL://127.0.0.1:19092"}
            - {name: LOGRAFT_ADVERTISED_LISTENERS, value: "EXTERNAL://127.0.$(LOGRAFT_NODE_ID).1:19092"}
            - {name: LOGRAFT_TLS_CERTIFICATE, value: /etc/lograft-tls/node.pem}
            - {name: LOGRAFT_TLS_CA, value: /etc/lograft-tls/ca.pem}
            - {name: LOGRAFT_SUPER_USERS, value: "admin"}
          ports:
            - {name: client, containerPort: 9092}
            - {name: node, containerPort: 9093}
            - {name: raft, containerPort: 9094}
            - {name: http, containerPort: 9095}
          # A node that recovers its logs is live long before it is ready.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Ready means in sync again: only then may an update or a drain stop the next node.
          readinessProbe:
            httpGet: {path: /health/caught-up, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            # New clients are sent elsewhere before the graceful shutdown begins.
            preStop: {exec: {command: [sleep, "3"]}}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - {name: data, mountPath: /var/lib/lograft}
            - {name: config, mountPath: /etc/lograft, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
      volumes:
        - {name: config, configMap: {name: lograft}}
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - name: tls
          secret:
            secretName: lograft-tls
            defaultMode: 288
            items:
              - {key: ca.pem, path: ca.pem}
              - {key: node.pem, path: node.pem}
  # Kubernetes keeps these claims when pods or the StatefulSet are deleted.
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lograft
  labels: {app.kubernetes.io/name: lograft}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: lograft}
  policyTypes: [Ingress]
  ingress:
    - from: [{namespaceSelector: {}}]
      ports: [{port: client}]
    - from:
        - podSelector:
            matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: ["lograft"]}]
      ports: [{port: node}, {port: raft}]
    # For Prometheus and `lograft doctor`.
    - from:
        - podSelector:
            matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: ["lograft","lograft-admin"]}]
        - namespaceSelector: {}
          podSelector:
            matchLabels: {"app.kubernetes.io/name":"prometheus"}
      ports: [{port: http}]
---
# Gives each pod its name, also before it is ready: nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: lograft-nodes
  labels: {app.kubernetes.io/name: lograft}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: lograft}
  ports:
    - {name: client, port: 9092}
    - {name: node, port: 9093}
    - {name: raft, port: 9094}
    - {name: http, port: 9095}
---
# Clients bootstrap here, and then connect to the pods by name.
apiVersion: v1
kind: Service
metadata:
  name: lograft
  labels: {app.kubernetes.io/name: lograft}
spec:
  selector: {app.kubernetes.io/name: lograft}
  ports:
    - {name: client, port: 9092, targetPort: client}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: lograft-admin
  labels: {app.kubernetes.io/name: lograft-admin}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: lograft-admin
  labels: {app.kubernetes.io/name: lograft-admin}
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [lograft], verbs: [get]}
  - {apiGroups: [apps], resources: [statefulsets/status], resourceNames: [lograft], verbs: [patch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], resourceNames: [lograft], verbs: [get, patch]}
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [lograft-0, lograft-1, lograft-2, lograft-3, lograft-4, lograft-5, lograft-6, lograft-7, lograft-8, lograft-9, lograft-10, lograft-11, lograft-12, lograft-13, lograft-14, lograft-15]
    verbs: [get, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    resourceNames: [lograft-0, lograft-1, lograft-2, lograft-3, lograft-4, lograft-5, lograft-6, lograft-7, lograft-8, lograft-9, lograft-10, lograft-11, lograft-12, lograft-13, lograft-14, lograft-15]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: lograft-admin
  labels: {app.kubernetes.io/name: lograft-admin}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: lograft-admin}
subjects: [{kind: ServiceAccount, name: lograft-admin}]
---
# Performs the nodes' rolling updates, and guards drains. Run commands in it: kubectl exec deployment/lograft-admin -- lograft cluster health
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lograft-admin
  labels: {app.kubernetes.io/name: lograft-admin}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-admin}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lograft-admin}
    spec:
      # A Service's variables would begin with LOGRAFT_, like those of options.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: lograft-admin
      containers:
        - name: admin
          image: "lograft:0.3.0"
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - {name: HOME, value: /tmp}
            - {name: LOGRAFT_BOOTSTRAP_SERVER, value: "lograft-0.lograft-nodes:9092,lograft-1.lograft-nodes:9092,lograft-2.lograft-nodes:9092"}
            - {name: LOGRAFT_COMMAND_CONFIG, value: /etc/lograft-tls/client.properties}
            # A replaced pod has a new address.
            - {name: LOGRAFT_JVM_OPTS, value: -Dsun.net.inetaddr.ttl=3 -Dsun.net.inetaddr.negative.ttl=3}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 50m
              memory: 256Mi
          args: [kubernetes, supervise, lograft]
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /etc/lograft-tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - name: tls
          secret:
            secretName: lograft-admin
            defaultMode: 288
            items:
              - {key: client.properties, path: client.properties}
