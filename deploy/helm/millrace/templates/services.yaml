# Gives each pod its own DNS name. Nodes must find each other before any of them is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "millrace.peers" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "millrace.nodes" . | nindent 4 }}
  ports:
    - name: aws
      port: 4566
      targetPort: aws
    - name: peers
      port: 4567
      targetPort: peers
    - name: admin
      port: 4568
      targetPort: admin
---
# For clients: any ready node can serve any request.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "millrace.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
    app.kubernetes.io/component: clients
    {{- with .Values.service.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- with .Values.service.trafficDistribution }}
  trafficDistribution: {{ . }}
  {{- end }}
  {{- with .Values.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.service.loadBalancerClass }}
  loadBalancerClass: {{ . }}
  {{- end }}
  {{- with .Values.service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  {{- with .Values.service.internalTrafficPolicy }}
  internalTrafficPolicy: {{ . }}
  {{- end }}
  sessionAffinity: {{ .Values.service.sessionAffinity }}
  selector:
    {{- include "millrace.nodes" . | nindent 4 }}
  ports:
    - name: aws
      port: {{ .Values.service.port }}
      targetPort: aws
      {{- with .Values.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- if .Values.service.perPod.enabled }}
{{- range $number := untilStep 1 (int (add1 .Values.replicas)) 1 }}
{{- $name := printf "%s-%d" (include "millrace.fullname" $) $number }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "millrace.labels" $ | nindent 4 }}
    app.kubernetes.io/component: one-node
  {{- with $.Values.service.perPod.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $.Values.service.perPod.type }}
  selector:
    {{- include "millrace.nodes" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $name }}
  ports:
    - name: aws
      port: {{ $.Values.service.port }}
      targetPort: aws
{{- end }}
{{- end }}
