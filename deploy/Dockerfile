# The images of Millrace. Build one from the source at the top of the repository:
#
#     docker build -f deploy/Dockerfile -t millrace:dev .
#     docker build -f deploy/Dockerfile -t millrace:dev-runner --target runner .
#
# The targets are `minimal`, which is the default, `runner`, `drop-in` and `flink`.
# deploy/image/assemble builds the same targets from ready binaries, as a release does.

ARG BASE=docker.io/library/debian:trixie-slim
# Flink 1.20 needs Java 17, which Debian 13 does not have.
ARG FLINK_BASE=docker.io/library/debian:bookworm-slim
# The stage whose /out has the files that go into every image.
ARG FILES=build

FROM docker.io/library/rust:1.95-slim-bookworm AS build
WORKDIR /source
COPY . .
ENV CARGO_INCREMENTAL=0
# `pgo` gives the fastest binary. `dist` builds in half the time and runs no cluster, and its binary
# is about a tenth slower. Both can take more than 13 GiB of memory, and `release` takes much less.
# `dev` builds soonest, but is unoptimised: it is for trying Millrace.
ARG PROFILE=pgo
RUN if [ "$PROFILE" = pgo ]; then deploy/image/build /out/millrace; \
    else cargo build --profile "$PROFILE" --locked -p node \
        && install -D target/*/millrace /out/millrace; fi
# The names of functions stay, so that a backtrace can be read.
RUN strip --strip-debug /out/millrace \
    && install -D -m 0644 LICENSE /out/usr/share/doc/millrace/LICENSE

FROM scratch AS ready
COPY out /out

FROM ${FILES} AS files

FROM ${BASE} AS interpreters
RUN apt-get update && apt-get install -y --no-install-recommends \
        bubblewrap ca-certificates curl nodejs openjdk-21-jre-headless python3 \
    && rm -rf /var/lib/apt/lists/*
# Python's `getpass.getuser` and Node.js's `os.userInfo` fail for a user without a name.
RUN echo millrace:x:65532:65532::/nonexistent:/bin/sh >>/etc/passwd \
    && echo millrace:x:65532: >>/etc/group
# Nothing goes to /opt, where functions have their layers.
ENV MILLRACE_RUNTIMES_HOME=/usr/local/lib/millrace

FROM interpreters AS runtimes
RUN apt-get update && apt-get install -y --no-install-recommends npm python3-pip
COPY --from=files /out /
# The optional secret `ca` has the certificate authorities of a proxy or a mirror.
RUN --mount=type=secret,id=ca [ ! -e /run/secrets/ca ] || export PIP_CERT=/run/secrets/ca \
        NODE_EXTRA_CA_CERTS=/run/secrets/ca CURL_CA_BUNDLE=/run/secrets/ca; \
    /millrace functions install python nodejs java

# Runs functions for a cluster.
FROM interpreters AS runner
COPY --from=runtimes /usr/local/lib/millrace /usr/local/lib/millrace
COPY --from=files /out /
USER 65532:65532
ENTRYPOINT ["/millrace"]
CMD ["functions", "run"]

# Replaces LocalStack or ElasticMQ. See deploy/docs/drop-in.md.
FROM interpreters AS drop-in
RUN apt-get update && apt-get install -y --no-install-recommends \
        awscli jq python3-boto3 tini unzip wget zip \
    && rm -rf /var/lib/apt/lists/*
COPY --from=runtimes /usr/local/lib/millrace /usr/local/lib/millrace
COPY --from=files /out /
COPY deploy/image/drop-in/bin /usr/local/bin
COPY deploy/image/drop-in/aws-config /root/.aws/config
RUN mkdir -p /etc/localstack/init/ready.d
ENV MILLRACE_DATA_DIR=/var/lib/localstack/millrace MILLRACE_DEV_LISTEN=0.0.0.0 \
    MILLRACE_INIT_SCRIPTS=/etc/localstack/init/ready.d MILLRACE_LENIENT=true \
    MILLRACE_NO_COOLDOWNS=true MILLRACE_PRIVATE_ENDPOINTS=true MILLRACE_RUNNER=true
VOLUME /var/lib/localstack
EXPOSE 4566
HEALTHCHECK --interval=2s --timeout=5s --start-period=600s --retries=15 \
    CMD ["bash", "-c", ". localstack-variables; exec /millrace health --endpoint $AWS_ENDPOINT_URL"]
ENTRYPOINT ["docker-entrypoint.sh"]

FROM ${FLINK_BASE} AS java
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-17-jre-headless \
    && rm -rf /var/lib/apt/lists/*
ENV MILLRACE_FLINK_HOME=/opt/flink

FROM java AS flink-install
RUN apt-get update && apt-get install -y --no-install-recommends \
    curl openjdk-17-jdk-headless python3-pip
COPY --from=files /out /
ARG FLINK_RUNTIMES=FLINK-2_3,FLINK-1_20
RUN --mount=type=secret,id=ca [ ! -e /run/secrets/ca ] || export \
        PIP_CERT=/run/secrets/ca CURL_CA_BUNDLE=/run/secrets/ca; \
    /millrace flink install --s3 --runtime "$FLINK_RUNTIMES"

# The Flink runner and its applications. A release does not have this image.
FROM java AS flink
COPY --from=flink-install /opt/flink /opt/flink
COPY --from=files /out /
RUN useradd --uid 65532 millrace
USER 65532:65532
ENTRYPOINT ["/millrace"]
CMD ["flink", "run"]

FROM --platform=$BUILDPLATFORM ${BASE} AS libraries
ARG TARGETARCH
COPY deploy/image/rootfs /usr/local/bin/
RUN rootfs "$TARGETARCH" /rootfs

# The binary and the C library. It has no shell, package manager or certificate of any authority.
FROM scratch AS minimal
COPY --from=libraries /rootfs /
COPY --from=files /out /
# A number, so that Kubernetes can see that it is not root's. The data directory is this user's.
USER 65532:65532
ENV MILLRACE_DATA_DIR=/var/lib/millrace MILLRACE_DEV_LISTEN=0.0.0.0
WORKDIR /var/lib/millrace
VOLUME /var/lib/millrace
EXPOSE 4566 4567 4568
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 \
    CMD ["/millrace", "health", "--or-dev"]
ENTRYPOINT ["/millrace"]
CMD ["dev"]
