{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "millrace.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "millrace.nodes" . | nindent 6 }}
  policyTypes:
    - Ingress
    {{- if .Values.networkPolicy.restrictEgress }}
    - Egress
    {{- end }}
  ingress:
    # Clients.
    - ports:
        - port: aws
      {{- with .Values.networkPolicy.clientsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
        - podSelector:
            matchLabels:
              {{- include "millrace.selector" $ | nindent 14 }}
        {{- $flink := include "millrace.flink" $ | fromJson }}
        {{- if $flink.enabled }}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ $flink.namespace | quote }}
        {{- end }}
      {{- end }}
    # Metrics and health; a machine can always reach its own pods.
    - ports:
        - port: admin
      from:
        - podSelector:
            matchLabels:
              {{- include "millrace.selector" . | nindent 14 }}
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: NotIn, values: [runner]}
        {{- with .Values.networkPolicy.metricsFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    # Peers and administration: only the nodes themselves, and backups.
    - ports:
        - port: peers
      from:
        - podSelector:
            matchLabels:
              {{- include "millrace.nodes" . | nindent 14 }}
        {{- if (.Values.backup).url }}
        - podSelector:
            matchLabels:
              {{- include "millrace.selector" . | nindent 14 }}
              app.kubernetes.io/component: backup
        {{- end }}
  {{- if .Values.networkPolicy.restrictEgress }}
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{- include "millrace.nodes" . | nindent 14 }}
    # DNS.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    {{- if eq (include "millrace.asksApiServer" .) "true" }}
    # The API server is not a pod, so it can only be matched by port.
    - ports:
        - port: 443
        - port: 6443
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
