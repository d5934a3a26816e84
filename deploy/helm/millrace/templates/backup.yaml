{{- $backup := .Values.backup | default dict }}
{{- if or $backup.schedule $backup.url $backup.restore }}
{{- $access := include "millrace.access" . | fromJson }}
{{- if and $access.keySecret (not $backup.keySecret) (not $backup.restore) (not (has "--plaintext" ($backup.args | default list))) }}
{{- fail "the volumes are encrypted: set backup.keySecret, or add --plaintext to backup.args" }}
{{- end }}
{{- $_ := required "backups need backup.url" $backup.url }}
{{- $secrets := dict }}
{{- if $backup.keySecret }}{{ $_ = set $secrets "backup-key" (dict "secretName" $backup.keySecret) }}{{ end }}
{{- if .Values.peerTls.enabled }}
{{- /* The job gets only the role backup, and never the nodes' key. */}}
{{- $certificate := dict "secretName" ($backup.tlsSecret | default (printf "%s-backup-tls" (include "millrace.fullname" .))) }}
{{- if and .Values.peerTls.secret (not $backup.tlsSecret) }}
{{- fail "with peerTls.secret, backups need backup.tlsSecret: a certificate of the same CA with the role backup" }}
{{- else if not (or $backup.tlsSecret .Values.peerTls.certManager.issuer) }}
{{- $items := list (dict "key" "ca.crt" "path" "ca.crt") (dict "key" "backup.crt" "path" "tls.crt") (dict "key" "backup.key" "path" "tls.key") }}
{{- $certificate = dict "secretName" (include "millrace.peerSecret" .) "items" $items }}
{{- end }}
{{- $_ = set $secrets "certificates" $certificate }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "millrace.fullname" . | trunc 45 | trimSuffix "-" }}-backup
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  schedule: {{ required "backups need backup.schedule" $backup.schedule | quote }}
  suspend: {{ $backup.restore | default false }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # Exit code 9 means partial. Retries would only replace older backups with more partial ones.
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: {operator: In, values: [9]}
      template:
        metadata:
          labels:
            {{- include "millrace.labels" . | nindent 12 }}
            app.kubernetes.io/component: backup
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
          securityContext: {{ toJson .Values.podSecurityContext }}
          nodeSelector: {{ toJson .Values.nodeSelector }}
          tolerations: {{ toJson .Values.tolerations }}
          containers:
            - name: backup
              image: {{ include "millrace.image" . | quote }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              args:
                {{- if $backup.restore }}
                - restore
                {{- else }}
                - backup
                - --keep={{ $backup.keep | default 7 }}
                {{- end }}
                - --server={{ include "millrace.seeds" . }}
                {{- if $backup.keySecret }}
                - --key-file=/etc/millrace/backup-key/keys
                {{- end }}
                {{- if .Values.peerTls.enabled }}
                - --tls-dir=/etc/millrace/certificates
                {{- end }}
                {{- range $backup.args }}
                - {{ . | quote }}
                {{- end }}
              env:
                {{- range $name, $bucket := dict "backup" $backup "tier" (.Values.tier | default dict) }}
                {{- if $bucket.url }}
                - name: MILLRACE_{{ upper $name }}_URL
                  value: {{ $bucket.url | quote }}
                {{- with $bucket.region }}
                - name: MILLRACE_{{ upper $name }}_REGION
                  value: {{ . | quote }}
                {{- end }}
                {{- range list "accessKeyId" "secretAccessKey" }}
                - name: MILLRACE_{{ upper $name }}_{{ snakecase . | upper }}
                  valueFrom:
                    secretKeyRef:
                      name: {{ required (printf "%s.url needs %s.secret" $name $name) $bucket.secret | quote }}
                      key: {{ . }}
                {{- end }}
                {{- end }}
                {{- end }}
              resources: {{ toJson ($backup.resources | default dict) }}
              securityContext: {{ toJson .Values.securityContext }}
              volumeMounts:
                {{- range $name, $_ := $secrets }}
                - {name: {{ $name }}, mountPath: /etc/millrace/{{ $name }}, readOnly: true}
                {{- end }}
          volumes:
            {{- range $name, $secret := $secrets }}
            - name: {{ $name }}
              secret:
                {{- toYaml $secret | nindent 16 }}
                defaultMode: 0440
            {{- end }}
{{- end }}
