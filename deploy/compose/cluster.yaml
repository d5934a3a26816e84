# Three servers on one machine, at http://localhost:4566, :4576 and :4586. Any one may stop.
#
#     export MILLRACE_ROOT_ACCESS_KEY_ID=root MILLRACE_ROOT_SECRET_ACCESS_KEY=$(openssl rand -hex 20)
#     docker compose -f deploy/compose/cluster.yaml up --wait
#
# The nodes have no certificates, so every container on their network has full control of them.
# For production, see ../docs/clusters.md and ../docs/certificates.md.
name: millrace-cluster

x-node: &node
  image: millrace:dev
  pull_policy: never
  read_only: true
  restart: unless-stopped
  stop_grace_period: 30s
  environment:
    MILLRACE_SEEDS: node1:4567,node2:4567,node3:4567
    MILLRACE_BOOTSTRAP_EXPECT: "3"
    MILLRACE_INSECURE_PEERS: "true"
    MILLRACE_SERVICE_METRICS: "true"
    MILLRACE_ROOT_ACCESS_KEY_ID: ${MILLRACE_ROOT_ACCESS_KEY_ID:?}
    MILLRACE_ROOT_SECRET_ACCESS_KEY: ${MILLRACE_ROOT_SECRET_ACCESS_KEY:?}
  healthcheck:
    test: [CMD, /millrace, health, --ready]
    interval: 2s
    retries: 30

services:
  node1:
    <<: *node
    build: {context: ../.., dockerfile: deploy/Dockerfile, args: {PROFILE: release}}
    command: [server, --node-id=1, --advertise=node1]
    ports: ["127.0.0.1:4566:4566"]
    volumes: ["node1:/var/lib/millrace"]
  node2:
    <<: *node
    command: [server, --node-id=2, --advertise=node2]
    ports: ["127.0.0.1:4576:4566"]
    volumes: ["node2:/var/lib/millrace"]
  node3:
    <<: *node
    command: [server, --node-id=3, --advertise=node3]
    ports: ["127.0.0.1:4586:4566"]
    volumes: ["node3:/var/lib/millrace"]

volumes:
  node1:
  node2:
  node3:
