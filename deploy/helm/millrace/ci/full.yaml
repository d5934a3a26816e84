# Everything that can be switched on or set, apart from monitoring.
image:
  repository: registry.example.com/team/millrace
  tag: "1.2.3"
  pullPolicy: Always
  pullSecrets:
    - name: registry
fullnameOverride: messages
replicas: 5
bootstrapExpect: 5
settings:
  REPLICAS: "5"
  PARTITIONS_MAX: "16"
log:
  format: text
  filter: debug
persistence:
  size: 500Gi
  storageClass: fast
  accessModes: [ReadWriteOncePod]
  annotations:
    backup: nightly
service:
  type: LoadBalancer
  port: 80
  nodePort: 30466
  trafficDistribution: PreferClose
  annotations:
    example.com/internal: "true"
  loadBalancerSourceRanges: [10.0.0.0/8]
  loadBalancerClass: example.com/internal
  externalTrafficPolicy: Local
  internalTrafficPolicy: Cluster
  sessionAffinity: ClientIP
  labels:
    exposed: "yes"
  perPod:
    enabled: true
    type: NodePort
    annotations:
      example.com/one: "true"
ingress:
  enabled: true
  className: nginx
  annotations:
    example.com/body-size: 6m
  hosts: [sqs.example.com]
  tls:
    - secretName: sqs-tls
      hosts: [sqs.example.com]
http:
  publicUrl: https://sqs.example.com
  trustForwarded: false
  privateEndpoints: true
  corsOrigins: [https://app.example.com]
tier:
  url: http://store.storage:8333/tier/millrace
  secret: store-credentials
s3:
  endpoint: http://store.storage:8333
  region: eu-west-1
  secret: store-credentials
auth:
  mode: audit
  rootSecret: our-root
  auditLog: ""
  trustedProxies: [10.0.8.0/24]
  kubernetesIssuer: https://kubernetes.default.svc.cluster.local
encryption:
  enabled: true
  secret: our-master-key
apiTls:
  secret: api-certificate
  ca: |
    -----BEGIN CERTIFICATE-----
    b3Vycw==
    -----END CERTIFICATE-----
serviceAccount:
  name: messages-nodes
  annotations:
    example.com/role: none
networkPolicy:
  clientsFrom:
    - namespaceSelector:
        matchLabels:
          team: orders
  metricsFrom:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  restrictEgress: true
  extraEgress:
    - ports:
        - port: 8333
podDisruptionBudget:
  maxUnavailable: 2
antiAffinity: required
topologySpread:
  zones: DoNotSchedule
  nodes: DoNotSchedule
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions:
            - key: disk
              operator: In
              values: [nvme]
nodeSelector:
  pool: storage
tolerations:
  - key: dedicated
    operator: Equal
    value: storage
    effect: NoSchedule
priorityClassName: high
podLabels:
  cost-centre: "42"
podAnnotations:
  example.com/note: hello
extraEnv:
  - name: RUST_BACKTRACE
    value: "1"
extraEnvFrom:
  - configMapRef:
      name: proxies
extraVolumes:
  - name: certificates
    secret:
      secretName: certificates
extraVolumeMounts:
  - name: certificates
    mountPath: /certificates
    readOnly: true
initContainers:
  - name: tune
    image: registry.example.com/tune:1
extraContainers:
  - name: tls
    image: registry.example.com/proxy:1
    ports:
      - containerPort: 8443
postStart:
  exec:
    command: [/millrace, health]
commonLabels:
  team: messaging
updatePartition: 3
scaling:
  workloads:
    encoders: {name: encoder}
    indexers: {name: indexer, kind: StatefulSet, namespace: search}
  templates: [batch=processes]
runners:
  replicas: 2
  secret: runner-credentials
  graceSeconds: 120
  sandbox: userNamespace
  accounts: ["000000000000", "111122223333"]
  nodeSelector: {pool: functions}
  extraEgress:
    - ports: [{port: 5432}]
backup:
  schedule: "0 3 * * *"
  url: http://store.storage:8333/backups
  secret: store-credentials
  keySecret: backup-key
  args: [--bytes-per-second=8000000]
