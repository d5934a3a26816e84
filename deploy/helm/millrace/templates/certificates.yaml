{{- if and .Values.peerTls.enabled (not .Values.peerTls.secret) }}
{{- $names := include "millrace.peerNames" . | fromJsonArray }}
{{- $backupNames := list (printf "backup.%s" (include "millrace.roleDomain" .)) }}
{{- if .Values.peerTls.certManager.issuer }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "millrace.peerSecret" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  secretName: {{ include "millrace.peerSecret" . }}
  dnsNames:
    {{- toYaml $names | nindent 4 }}
  usages: [digital signature, server auth, client auth]
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    name: {{ .Values.peerTls.certManager.issuer }}
    kind: {{ .Values.peerTls.certManager.kind }}
{{- if and (.Values.backup).url (not .Values.backup.tlsSecret) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "millrace.fullname" . }}-backup-tls
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  secretName: {{ include "millrace.fullname" . }}-backup-tls
  dnsNames:
    {{- toYaml $backupNames | nindent 4 }}
  usages: [digital signature, client auth]
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    name: {{ .Values.peerTls.certManager.issuer }}
    kind: {{ .Values.peerTls.certManager.kind }}
{{- end }}
{{- else }}
# Created at install. Upgrades keep the existing secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "millrace.peerSecret" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
type: kubernetes.io/tls
data:
  {{- $live := lookup "v1" "Secret" .Release.Namespace (include "millrace.peerSecret" .) }}
  {{- if $live }}
  {{- toYaml $live.data | nindent 2 }}
  {{- else }}
  {{- $authority := genCA "millrace-ca" 3650 }}
  {{- $certificate := genSignedCert "millrace" nil $names 3650 $authority }}
  ca.crt: {{ $authority.Cert | b64enc }}
  tls.crt: {{ $certificate.Cert | b64enc }}
  tls.key: {{ $certificate.Key | b64enc }}
  # The CA's key is not kept, so the backup job's certificate cannot be issued later.
  {{- $backup := genSignedCert "backup" nil $backupNames 3650 $authority }}
  backup.crt: {{ $backup.Cert | b64enc }}
  backup.key: {{ $backup.Key | b64enc }}
  {{- end }}
{{- end }}
{{- end }}
