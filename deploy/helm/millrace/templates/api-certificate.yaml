{{- $name := include "millrace.fullname" . }}
{{- $trusted := .Values.apiTls.ca | default "" }}
{{- if not .Values.apiTls.secret }}
{{- $data := (lookup "v1" "Secret" .Release.Namespace (include "millrace.apiSecret" .)).data }}
{{- if not $data }}
{{- $short := printf "%s.%s" $name .Release.Namespace }}
{{- $names := list $name $short (printf "%s.svc" $short) (include "millrace.serviceHost" .) }}
{{- $authority := genCA "millrace-api-ca" 3650 }}
{{- $certificate := genSignedCert "millrace" nil $names 3650 $authority }}
{{- $data = dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
{{- $trusted = print (get $data "ca.crt" | b64dec) $trusted }}
# Created at install, by a CA of its own. Upgrades keep the existing secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "millrace.apiSecret" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
type: kubernetes.io/tls
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
{{- $flink := include "millrace.flink" . | fromJson }}
{{- $namespaces := list }}
{{- if (.Values.runners).replicas }}{{ $namespaces = append $namespaces .Release.Namespace }}{{ end }}
{{- if $flink.enabled }}{{ $namespaces = append $namespaces $flink.namespace }}{{ end }}
{{- if $trusted }}
{{- range $namespaces }}
---
# Runners mount this, because the secret also holds the nodes' key.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-api-ca
  namespace: {{ . | quote }}
  labels:
    {{- include "millrace.labels" $ | nindent 4 }}
data:
  ca.crt: {{ $trusted | quote }}
{{- end }}
{{- end }}
