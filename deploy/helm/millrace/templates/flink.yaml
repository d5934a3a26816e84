{{- $flink := include "millrace.flink" . | fromJson }}
{{- if $flink.enabled }}
{{- if eq $flink.namespace .Release.Namespace }}
{{- fail "flink.namespace must not be the release's: the runner could read the nodes' secrets" }}
{{- end }}
{{- if and (empty $flink.secret) (eq (include "millrace.access" . | fromJson).mode "enforce") }}
{{- fail "the Flink runner needs credentials: set flink.secret, as deploy/docs/analytics.md describes" }}
{{- end }}
{{- if eq (empty $flink.claim) (empty $flink.s3.url) }}
{{- fail "Flink needs one place for checkpoints: set flink.claim or flink.s3.url" }}
{{- end }}
{{- if and $flink.s3.url (not (and $flink.s3.endpoint $flink.secret)) }}
{{- fail "flink.s3.url needs flink.s3.endpoint, and the store's key in flink.secret" }}
{{- end }}
{{- $link := include "millrace.runnerLink" (list . "flink") | fromJson }}
apiVersion: apps/v1
kind: Deployment
{{ include "millrace.flinkMetadata" . }}
spec:
  # Applications keep running while the runner is replaced.
  replicas: 1
  selector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: flink-runner
  template:
    metadata:
      labels:
        {{- include "millrace.selector" . | nindent 8 }}
        app.kubernetes.io/component: flink-runner
    spec:
      {{- include "millrace.flinkPod" . | nindent 6 }}
        {{- with $link.ca }}
        - name: api-ca
          configMap:
            name: {{ . }}
        {{- end }}
      serviceAccountName: {{ $flink.name }}
      containers:
        - name: runner
          # It offers the runtimes that it finds in this image.
          image: {{ $flink.image | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - flink
            - run
            - --pod-template={{ $flink.name }}
            - --endpoint={{ $link.endpoint }}
            {{- if $link.ca }}
            # The runner passes it on to each application.
            - --ca-bundle=/etc/millrace/api-ca/ca.crt
            {{- end }}
            {{- if $flink.claim }}
            - --state=/state
            {{- else }}
            - --state={{ $flink.s3.url }}
            - --state-endpoint={{ $flink.s3.endpoint }}
            - --state-region={{ $flink.s3.region | default "us-east-1" }}
            {{- end }}
            - --max-applications={{ $flink.maxApplications }}
            - --memory-mib={{ int $flink.memoryMiB }}
            {{- range $key, $value := $flink.options }}
            - {{ printf "--option=%s=%s" $key $value | quote }}
            {{- end }}
          env:
            - name: MILLRACE_LOG_FORMAT
              value: {{ .Values.log.format }}
          {{- with $flink.secret }}
          envFrom:
            - secretRef:
                name: {{ . | quote }}
          {{- end }}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          {{- if or $flink.claim $link.ca }}
          volumeMounts:
            {{- if $flink.claim }}
            - name: state
              mountPath: /state
            {{- end }}
            {{- if $link.ca }}
            - {name: api-ca, mountPath: /etc/millrace/api-ca, readOnly: true}
            {{- end }}
          {{- end }}
---
# The runner makes job managers and task managers from this. Deleting it ends all of them.
apiVersion: v1
kind: PodTemplate
{{ include "millrace.flinkMetadata" . }}
template:
  metadata:
    labels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: flink
  spec:
    {{- include "millrace.flinkPod" . | nindent 4 }}
    containers:
      - name: flink
        image: {{ $flink.image | quote }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        resources:
          requests:
            cpu: {{ $flink.cpu | quote }}
          limits:
            # The JVM's parent process needs memory, too.
            memory: {{ add $flink.memoryMiB 128 }}Mi
        securityContext:
          {{- toYaml .Values.securityContext | nindent 10 }}
        volumeMounts:
          - name: tmp
            mountPath: /tmp
          {{- if $flink.claim }}
          # The runner narrows this mount to the application's own directory.
          - name: state
            mountPath: /state
          {{- end }}
---
# The runner adds a policy for each application, which lets its pods reach each other.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "millrace.flinkMetadata" . }}
spec:
  podSelector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: flink
  policyTypes: [Ingress, Egress]
  ingress:
    # Flink's REST API and dashboard have no authentication.
    - ports:
        - port: 8081
      from:
        - podSelector:
            matchLabels:
              {{- include "millrace.selector" . | nindent 14 }}
              app.kubernetes.io/component: flink-runner
  egress:
    {{- include "millrace.runnerEgress" . | nindent 4 }}
    # The API server can only be matched by port.
    - ports: [{port: 443}, {port: 6443}]
    {{- with $flink.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $flink.name }}-runner
  namespace: {{ $flink.namespace | quote }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: flink-runner
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "millrace.runnerEgress" . | nindent 4 }}
    - ports: [{port: 443}, {port: 6443}]
    # The REST API of job managers.
    - ports:
        - port: 8081
      to:
        - podSelector:
            matchLabels:
              {{- include "millrace.selector" . | nindent 14 }}
              app.kubernetes.io/component: flink
    # It needs the store of checkpoints, as applications do.
    {{- with $flink.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "millrace.flinkMetadata" . }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "millrace.flinkMetadata" . }}
rules:
  - {apiGroups: [""], resources: [podtemplates], verbs: [get]}
  - {apiGroups: [""], resources: [pods], verbs: [list]}
  - {apiGroups: [""], resources: [secrets], verbs: [create, get, patch, delete]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [create]}
  - {apiGroups: [apps], resources: [deployments], verbs: [create, list, delete]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create]}
  # It can grant only the rights that it has.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create, get, list, watch, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "millrace.flinkMetadata" . }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $flink.name }}
subjects:
  - kind: ServiceAccount
    name: {{ $flink.name }}
    namespace: {{ $flink.namespace | quote }}
{{- end }}
{{- end }}
