{{/*
The values under `flink`, as JSON. Defaults are repeated here, because
`helm upgrade --reuse-values` does not add the values of a newer chart.
*/}}
{{- define "millrace.flink" -}}
{{- $name := include "millrace.fullname" . -}}
{{- dict
  "name" (printf "%s-flink" $name)
  "namespace" (printf "%s-flink" .Release.Namespace)
  "image" (printf "%s-flink" (include "millrace.image" .))
  "s3" dict
  "maxApplications" 8
  "memoryMiB" 1536
  "cpu" "500m"
  "tmpSize" "8Gi"
  | merge (deepCopy (.Values.flink | default dict)) | toJson -}}
{{- end -}}

{{- define "millrace.flinkMetadata" -}}
{{- $flink := include "millrace.flink" . | fromJson -}}
metadata:
  name: {{ $flink.name }}
  namespace: {{ $flink.namespace | quote }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
{{- end -}}

{{/* What the pods of the runner and of applications have in common. It ends with the list of volumes. */}}
{{- define "millrace.flinkPod" -}}
{{- $flink := include "millrace.flink" . | fromJson -}}
enableServiceLinks: false
terminationGracePeriodSeconds: 20
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with pick $flink "nodeSelector" "tolerations" }}
{{ toYaml . }}
{{- end }}
volumes:
  - name: tmp
    emptyDir:
      sizeLimit: {{ $flink.tmpSize }}
  {{- with $flink.claim }}
  - name: state
    persistentVolumeClaim:
      claimName: {{ . | quote }}
  {{- end }}
{{- end -}}
