{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "millrace.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  # Every group keeps its majority with one node down.
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  # Evicting a pod that is not ready costs no availability, so it must not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "millrace.nodes" . | nindent 6 }}
{{- end }}
