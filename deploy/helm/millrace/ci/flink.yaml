# The Flink runner.
flink:
  enabled: true
  secret: flink-credentials
  claim: checkpoints
  options: {state.backend.type: rocksdb}
  nodeSelector: {pool: analytics}
  extraEgress:
    - ports: [{port: 5432}]
