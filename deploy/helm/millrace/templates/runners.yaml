{{- /* Defaults are repeated here, because `helm upgrade --reuse-values` does not add the values of a newer chart. */ -}}
{{- $runners := .Values.runners | default dict -}}
{{- if $runners.replicas }}
{{- $name := include "millrace.fullname" . }}
{{- $link := include "millrace.runnerLink" (list . "runners") | fromJson }}
{{- $grace := dig "graceSeconds" 1020 $runners }}
{{- $sandbox := $runners.sandbox | default "auto" }}
{{- $context := deepCopy (.Values.securityContext | default dict) }}
{{- /* Bubblewrap creates a user namespace and mounts a new /proc. The default profiles and masks forbid both. */}}
{{- if ne $sandbox "auto" }}
{{- $_ := set $context "seccompProfile" (dict "type" "Unconfined") }}
{{- $_ := set $context "appArmorProfile" (dict "type" "Unconfined") }}
{{- end }}
{{- if eq $sandbox "userNamespace" }}
{{- if semverCompare "<1.33.0-0" .Capabilities.KubeVersion.Version }}
{{- fail "runners.sandbox=userNamespace needs Kubernetes 1.33: upgrade it, or use runners.sandbox=privileged" }}
{{- end }}
{{- $_ := set $context "procMount" "Unmasked" }}
{{- else if eq $sandbox "privileged" }}
{{- $_ := set $context "privileged" true }}
{{- $_ := set $context "allowPrivilegeEscalation" true }}
{{- end }}
{{- if and (empty $runners.secret) (eq (include "millrace.access" . | fromJson).mode "enforce") }}
{{- fail "runners need credentials: set runners.secret, as deploy/docs/functions.md describes" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-runner
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  replicas: {{ $runners.replicas }}
  selector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: runner
  template:
    metadata:
      labels:
        {{- include "millrace.selector" . | nindent 8 }}
        app.kubernetes.io/component: runner
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- if eq $sandbox "userNamespace" }}
      hostUsers: false
      {{- end }}
      # The pod's first process then reaps the orphans of killed functions.
      shareProcessNamespace: true
      terminationGracePeriodSeconds: {{ add $grace 5 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      containers:
        # Without a sandbox, functions could read the credentials in a mounted file, or in the environment of an exec probe.
        - name: runner
          image: {{ $runners.image | default (printf "%s-runner" (include "millrace.image" .)) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - functions
            - run
            - --endpoint={{ $link.endpoint }}
            {{- if $link.ca }}
            - --ca-bundle=/etc/millrace/api-ca/ca.crt
            {{- end }}
            - --max-processes={{ $runners.maxProcesses | default 16 }}
            - --grace-seconds={{ $grace }}
            - --sandbox={{ eq $sandbox "auto" | ternary "auto" "required" }}
            {{- with $runners.accounts }}
            - --accounts={{ join "," . }}
            {{- end }}
          env:
            - name: MILLRACE_LOG_FORMAT
              value: {{ .Values.log.format }}
            {{- if $runners.secret }}
            {{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
            - name: {{ . }}
              valueFrom:
                secretKeyRef:
                  name: {{ $runners.secret }}
                  key: {{ . }}
            {{- end }}
            {{- end }}
          resources:
            {{- toYaml ($runners.resources | default dict) | nindent 12 }}
          securityContext:
            {{- toYaml $context | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: work
              mountPath: /var/tmp
            {{- if $link.ca }}
            - {name: api-ca, mountPath: /etc/millrace/api-ca, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: {{ $runners.tmpSize | default "8Gi" }}
        # The runner's own files, which a function that empties /tmp must not remove.
        - name: work
          emptyDir:
            sizeLimit: {{ $runners.tmpSize | default "8Gi" }}
        {{- with $link.ca }}
        - name: api-ca
          configMap:
            name: {{ . }}
        {{- end }}
      {{- with pick $runners "nodeSelector" "tolerations" }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# Functions share the runner's network. Nothing needs to connect to it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-runner
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: runner
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "millrace.runnerEgress" . | nindent 4 }}
    {{- with $runners.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
{{- end }}
