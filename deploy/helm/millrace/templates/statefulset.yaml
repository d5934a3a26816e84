{{- include "millrace.check" . -}}
{{- $access := include "millrace.access" . | fromJson -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "millrace.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "millrace.labels" . | nindent 4 }}
  annotations:
    millrace/bootstrap-expect: {{ .Values.bootstrapExpect | quote }}
spec:
  serviceName: {{ include "millrace.peers" . }}
  replicas: {{ .Values.replicas }}
  # A pod's ordinal is its node id, and node ids start at 1.
  ordinals:
    start: 1
  # Bootstrap nodes need each other to become ready, so they start in parallel. Upgrades still replace one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    {{- with .Values.updatePartition }}
    rollingUpdate:
      partition: {{ . }}
    {{- end }}
  minReadySeconds: {{ .Values.minReadySeconds }}
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.persistence.whenDeleted }}
    whenScaled: {{ .Values.persistence.whenScaled }}
  selector:
    matchLabels:
      {{- include "millrace.nodes" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- with .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- include "millrace.nodes" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "millrace.serviceAccount" . }}
      automountServiceAccountToken: {{ include "millrace.asksApiServer" . }}
      # Kubernetes derives variables such as MILLRACE_PORT from service names, and the node would read them as settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- with .Values.initContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: millrace
          image: {{ include "millrace.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [server]
          env:
            {{- include "millrace.env" . | nindent 12 }}
          {{- with .Values.extraEnvFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - name: aws
              containerPort: 4566
            - name: peers
              containerPort: 4567
            - name: admin
              containerPort: 4568
          # The node does not listen until it has read its log, which can take a while.
          startupProbe:
            httpGet:
              path: /health/live
              port: admin
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: {{ max 1 (div .Values.startupSeconds 2) }}
          # Ready means caught up with the catalog, and registered at the current address.
          readinessProbe:
            httpGet:
              path: /health/ready
              port: admin
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          # A node with a fatal error exits by itself, so this probe only catches hangs. Its timeout is long, because
          # killing a slow node would only make it slower.
          livenessProbe:
            httpGet:
              path: /health/live
              port: admin
            periodSeconds: 30
            timeoutSeconds: 30
            failureThreshold: {{ max 2 (div .Values.livenessTimeoutSeconds 30) }}
          lifecycle:
            {{- with .Values.postStart }}
            postStart:
              {{- toYaml . | nindent 14 }}
            {{- end }}
            preStop:
              exec:
                command: [/millrace, kubernetes, leave]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.securityContext | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/millrace
            - name: root-credentials
              mountPath: /etc/millrace/root
              readOnly: true
            {{- if $access.keySecret }}
            - name: master-key
              mountPath: /etc/millrace/master-key
              readOnly: true
            {{- end }}
            {{- if .Values.peerTls.enabled }}
            - name: peer-certificates
              mountPath: /etc/millrace/certificates
              readOnly: true
            {{- end }}
            - name: api-certificate
              mountPath: /etc/millrace/api-certificate
              readOnly: true
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: root-credentials
          secret:
            secretName: {{ $access.rootSecret }}
            defaultMode: 0440
        {{- with $access.keySecret }}
        - name: master-key
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- if .Values.peerTls.enabled }}
        - name: peer-certificates
          secret:
            secretName: {{ include "millrace.peerSecret" . }}
            defaultMode: 0440
        {{- end }}
        - name: api-certificate
          secret:
            secretName: {{ include "millrace.apiSecret" . }}
            defaultMode: 0440
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- include "millrace.scheduling" . | trim | nindent 6 }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "millrace.selector" . | nindent 10 }}
        {{- with .Values.persistence.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes:
          {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
