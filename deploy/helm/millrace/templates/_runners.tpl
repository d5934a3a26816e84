{{- define "millrace.apiSecret" -}}
{{ .Values.apiTls.secret | default (printf "%s-api-tls" (include "millrace.fullname" .)) }}
{{- end -}}

{{- define "millrace.serviceHost" -}}
{{ include "millrace.fullname" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/*
How a runner reaches the nodes, as JSON: its `endpoint`, and the config map of the CAs that it trusts.
Without `ca`, it trusts those of its image. Takes a list: the root, and `runners` or `flink`.
*/}}
{{- define "millrace.runnerLink" -}}
{{- $root := first . -}}
{{- $given := (get $root.Values (last .) | default dict).endpoint -}}
{{- $tls := $root.Values.apiTls -}}
{{- if and $tls.secret (not $tls.ca) (not $given) -}}
{{- fail (printf "runners cannot verify apiTls.secret: set apiTls.ca, or set %s.endpoint to a name that a public CA has certified" (last .)) -}}
{{- end -}}
{{- dict
  "endpoint" ($given | default (printf "https://%s:%v" (include "millrace.serviceHost" $root) $root.Values.service.port))
  "ca" (and $given (not $tls.ca) | empty | ternary (printf "%s-api-ca" (include "millrace.fullname" $root)) "")
  | toJson -}}
{{- end -}}

{{/* The egress rules that all runners and applications need: the nodes' API port, and DNS. */}}
{{- define "millrace.runnerEgress" -}}
- ports:
    - port: 4566
  to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}
      podSelector:
        matchLabels:
          {{- include "millrace.nodes" . | nindent 10 }}
- ports:
    - {port: 53, protocol: UDP}
    - {port: 53}
{{- end -}}
