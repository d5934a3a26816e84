{{/* The node's settings. Each name may appear only once, so `settings` and `extraEnv` cannot override these. */}}
{{- define "millrace.env" -}}
{{- $access := include "millrace.access" . | fromJson -}}
- name: MILLRACE_POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: MILLRACE_NODE_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
- name: MILLRACE_RENUMBER
  value: "true"
{{- if (.Values.backup).restore }}
- name: MILLRACE_AWAIT_RESTORE
  value: "true"
{{- end }}
- name: MILLRACE_DATA_DIR
  # A subdirectory, because the volume's root may contain entries such as lost+found.
  value: /var/lib/millrace/node
- name: MILLRACE_ADVERTISE
  value: $(MILLRACE_POD_NAME).{{ include "millrace.podDomain" . }}
- name: MILLRACE_SEEDS
  value: {{ include "millrace.seeds" . | quote }}
- name: MILLRACE_BOOTSTRAP_EXPECT
  value: {{ .Values.bootstrapExpect | quote }}
- name: MILLRACE_STOP_TIMEOUT_SECONDS
  value: {{ .Values.stopTimeoutSeconds | quote }}
- name: MILLRACE_LINGER_SECONDS
  value: {{ .Values.lingerSeconds | quote }}
- name: MILLRACE_DRAIN_ON_SCALE_DOWN
  value: {{ .Values.drainOnScaleDown | quote }}
- name: MILLRACE_LOG_FORMAT
  value: {{ .Values.log.format }}
{{- with .Values.log.filter }}
- name: MILLRACE_LOG
  value: {{ . | quote }}
{{- end }}
{{- with .Values.zones.fixed }}
- name: MILLRACE_ZONE
  value: {{ . | quote }}
{{- end }}
{{- if .Values.zones.fromNodes }}
- name: MILLRACE_ZONE_FROM_KUBERNETES_NODE
  valueFrom:
    fieldRef:
      fieldPath: spec.nodeName
{{- end }}
{{- if .Values.peerTls.enabled }}
- name: MILLRACE_PEER_TLS_DIR
  value: /etc/millrace/certificates
# For commands in the pod.
- name: MILLRACE_TLS_DIR
  value: /etc/millrace/certificates
- name: MILLRACE_OPEN_METRICS
  value: {{ .Values.peerTls.openMetrics | quote }}
{{- end }}
- name: MILLRACE_INSECURE_PEERS
  value: {{ or (not .Values.peerTls.enabled) .Values.peerTls.acceptPlain | quote }}
- name: MILLRACE_API_TLS_DIR
  value: /etc/millrace/api-certificate
- name: MILLRACE_AUTH
  value: {{ $access.mode | quote }}
- name: MILLRACE_ROOT_CREDENTIALS_FILE
  value: /etc/millrace/root/credentials
{{- with $access.auditLog }}
- name: MILLRACE_AUDIT_LOG
  value: {{ . | quote }}
{{- end }}
{{- with $access.trustedProxies }}
- name: MILLRACE_TRUSTED_PROXIES
  value: {{ join "," . | quote }}
{{- end }}
{{- with (.Values.auth).kubernetesIssuer }}
- name: MILLRACE_OIDC_ISSUER
  value: {{ . | quote }}
- name: MILLRACE_OIDC_CA_FILE
  value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
- name: MILLRACE_OIDC_TOKEN_FILE
  value: /var/run/secrets/kubernetes.io/serviceaccount/token
{{- end }}
{{- if $access.keySecret }}
- name: MILLRACE_MASTER_KEY_FILE
  value: /etc/millrace/master-key/keys
{{- end }}
{{- with (.Values.s3).endpoint }}
- name: MILLRACE_S3_ENDPOINT
  value: {{ . | quote }}
{{- with $.Values.s3.region }}
- name: MILLRACE_S3_REGION
  value: {{ . | quote }}
{{- end }}
{{- $backups := (urlParse (($.Values.backup).url | default "")).path | trimPrefix "/" | splitList "/" | first }}
{{- $state := (urlParse ((($.Values.flink).s3).url | default "")).host }}
{{- with list $backups $state | compact }}
- name: MILLRACE_S3_RESERVED_BUCKETS
  value: {{ join "," . | quote }}
{{- end }}
{{- range $name, $key := dict "ACCESS_KEY_ID" "accessKeyId" "SECRET_ACCESS_KEY" "secretAccessKey" }}
- name: MILLRACE_S3_{{ $name }}
  valueFrom:
    secretKeyRef:
      name: {{ required "s3.endpoint needs s3.secret" $.Values.s3.secret | quote }}
      key: {{ $key }}
{{- end }}
{{- end }}
{{- if (.Values.tier).url }}
{{- range $key, $value := omit .Values.tier "secret" }}
- name: MILLRACE_TIER_{{ snakecase $key | upper }}
  value: {{ kindIs "string" $value | ternary $value (int64 $value) | quote }}
{{- end }}
{{- range $name, $key := dict "ACCESS_KEY_ID" "accessKeyId" "SECRET_ACCESS_KEY" "secretAccessKey" }}
- name: MILLRACE_TIER_{{ $name }}
  valueFrom:
    secretKeyRef:
      name: {{ required "tier.url needs tier.secret" $.Values.tier.secret | quote }}
      key: {{ $key }}
{{- end }}
{{- end }}
- name: MILLRACE_TRUST_FORWARDED
  value: {{ .Values.http.trustForwarded | quote }}
- name: MILLRACE_PRIVATE_ENDPOINTS
  value: {{ .Values.http.privateEndpoints | quote }}
- name: MILLRACE_CORS_ORIGINS
  value: {{ join "," .Values.http.corsOrigins | quote }}
{{- with .Values.http.publicUrl }}
- name: MILLRACE_PUBLIC_URL
  value: {{ . | quote }}
{{- end }}
{{- range $name, $value := .Values.settings }}
- name: MILLRACE_{{ $name }}
  value: {{ $value | quote }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- $templates := (.Values.scaling).templates | default list }}
{{- range $template, $workload := (.Values.scaling).workloads }}
{{- $target := list ($workload.namespace | default $.Release.Namespace) (lower ($workload.kind | default "Deployment")) $workload.name }}
{{- $templates = append $templates (printf "%s=kubernetes:%s" $template (join "/" $target)) }}
{{- end }}
{{- with $templates }}
# After extraEnv, so that a URL can refer to a secret as $(VARIABLE).
- name: MILLRACE_SCALING_TEMPLATE
  value: {{ join "," . | quote }}
{{- end }}
{{- end -}}
