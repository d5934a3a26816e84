# The image of Millrace. Build it at the top of the repository:
#
#     docker build -f deploy/Dockerfile -t millrace:dev --build-arg VERSION=dev .
#
# The last stage begins with nothing: the binary, the four shared libraries that it was linked with, and a few lines
# of configuration are all there is. A ready base (such as distroless) would bring the same libraries in another
# version than the one that the binary was built with, and things that it does not need; there is no shell, no package
# manager and no certificate of any authority. What is in it is decided in deploy/image/rootfs alone.

FROM docker.io/library/rust:1.95-slim-bookworm AS build
WORKDIR /source
COPY . .
# Without debug information, but with the names of functions, so that a backtrace can be read.
ENV CARGO_PROFILE_DIST_STRIP=debuginfo CARGO_INCREMENTAL=0
# `pgo` gives the fastest binary. `dist` builds in half the time and runs no cluster, and its binary
# is about a tenth slower. `dev` builds soonest, but is unoptimised: it is for trying Millrace.
ARG PROFILE=pgo
RUN if [ "$PROFILE" = pgo ]; then deploy/image/build /millrace; \
    else cargo build --profile "$PROFILE" --locked -p node && cp target/*/millrace /millrace; fi
RUN deploy/image/rootfs /millrace /rootfs

# The image of runners, with Python, Node.js and Java:
#
#     docker build -f deploy/Dockerfile -t millrace:dev-runner --target runner .
FROM docker.io/library/node:22-bookworm-slim AS nodejs
FROM docker.io/library/eclipse-temurin:21-jre AS jre
FROM docker.io/library/python:3.13-slim-bookworm AS runner
RUN apt-get update && apt-get install -y --no-install-recommends bubblewrap curl \
    && rm -rf /var/lib/apt/lists/*
# Python's `getpass.getuser` and Node.js's `os.userInfo` fail for a user without a name.
RUN useradd --uid 65532 millrace
# Nothing goes to /opt, where functions have their layers.
COPY --from=nodejs /usr/local/bin/node /usr/local/bin/
COPY --from=nodejs /usr/local/lib/node_modules/npm /usr/local/lib/node_modules/npm
COPY --from=jre /opt/java/openjdk /usr/local/lib/java
COPY --from=build /rootfs/millrace /millrace
ENV MILLRACE_RUNTIMES_HOME=/usr/local/lib/millrace JAVA_HOME=/usr/local/lib/java
RUN ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/local/bin/npm \
    && /millrace functions install python nodejs java && rm -rf /root/.npm
USER 65532:65532
ENTRYPOINT ["/millrace"]
CMD ["functions", "run"]

# The image of the Flink runner and of its applications, with Java and Apache Flink:
#
#     docker build -f deploy/Dockerfile -t millrace:dev-flink --target flink .
FROM docker.io/library/debian:bookworm-slim AS java
RUN apt-get update && apt-get install -y --no-install-recommends openjdk-17-jre-headless \
    && rm -rf /var/lib/apt/lists/*
ENV MILLRACE_FLINK_HOME=/opt/flink

FROM java AS flink-install
RUN apt-get update && apt-get install -y --no-install-recommends \
    curl openjdk-17-jdk-headless python3-pip
COPY --from=build /rootfs/millrace /millrace
ARG FLINK_RUNTIMES=FLINK-2_3,FLINK-1_20
RUN /millrace flink install --s3 --runtime "$FLINK_RUNTIMES"

FROM java AS flink
COPY --from=flink-install /opt/flink /opt/flink
COPY --from=build /rootfs/millrace /millrace
RUN useradd --uid 65532 millrace
USER 65532:65532
ENTRYPOINT ["/millrace"]
CMD ["flink", "run"]

FROM scratch
ARG VERSION=dev
ARG REVISION=unknown
LABEL org.opencontainers.image.title="millrace" \
      org.opencontainers.image.description="A replicated messaging cluster that speaks the wire protocols of AWS" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
COPY --from=build /rootfs /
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
