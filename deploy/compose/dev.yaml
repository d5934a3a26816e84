# Millrace for a laptop or a CI job. See ../docs/dev.md.
#
#     docker compose -f deploy/compose/dev.yaml up --wait
#
# The endpoint is http://localhost:4566 on the host, and http://millrace:4566 in other services.
# Give them `depends_on: {millrace: {condition: service_healthy}}`.
name: millrace-dev
services:
  millrace:
    # Unoptimised, so that the first build is short. For load tests, use `PROFILE: release`.
    image: millrace:unoptimised
    build: {context: ../.., dockerfile: deploy/Dockerfile, args: {PROFILE: dev}}
    environment:
      MILLRACE_EPHEMERAL: "true"
      MILLRACE_INIT: /etc/millrace/resources.toml
      MILLRACE_NO_COOLDOWNS: "true"
      # Topics and Firehose may deliver to your other services.
      MILLRACE_PRIVATE_ENDPOINTS: "true"
    # It accepts any credentials, so keep it on the host's loopback.
    ports: ["127.0.0.1:4566:4566"]
    volumes: ["./resources.toml:/etc/millrace/resources.toml:ro"]
    healthcheck:
      test: [CMD, /millrace, health, --or-dev]
      interval: 2s
      retries: 30
