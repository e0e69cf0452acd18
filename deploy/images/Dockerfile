# An image of one executable jar. deploy/images/build lists the modules.
ARG BASE_IMAGE=eclipse-temurin:25.0.4_7-jre

FROM ${BASE_IMAGE} AS layers
ARG JAR
ARG SOURCE_DATE_EPOCH
WORKDIR /build
COPY ${JAR} module.jar
COPY --chmod=0555 deploy/images/healthy deploy/images/jvm-options /layers/base/app/
COPY --chmod=0444 deploy/images/compiler-directives.json LICENSE NOTICE THIRD-PARTY.md /layers/base/app/
# All files get the same timestamp: a start cache is valid only for unchanged timestamps, and equal layers are stored once.
RUN java -Djarmode=tools -jar module.jar extract --layers --destination extracted --application-filename app.jar \
 && for layer in dependencies snapshot-dependencies application; do \
      mkdir -p extracted/$layer /layers/$layer && cp -r extracted/$layer /layers/$layer/app || exit 1; \
    done \
 && install -d -o 10001 -g 10001 /layers/base/data \
 && find /layers -exec touch --no-dereference --date=@${SOURCE_DATE_EPOCH:-0} {} +

FROM ${BASE_IMAGE} AS program
COPY --from=layers /layers/base/ /
COPY --from=layers /layers/dependencies/ /
COPY --from=layers /layers/snapshot-dependencies/ /
COPY --from=layers /layers/application/ /
WORKDIR /app

# Records the start cache with this program and this JVM, without a network.
FROM program AS trained
ARG MODULE
ARG TRAINING
ARG SOURCE_DATE_EPOCH
RUN --network=none --mount=type=bind,source=deploy/images/training.yaml,target=/training.yaml \
    --mount=type=tmpfs,target=/tmp \
    mkdir -p /trained/app \
 && java $(./jvm-options ${MODULE}) -XX:AOTCacheOutput=/trained/app/app.aot -Xlog:aot=error -Dspring.context.exit=onRefresh -jar app.jar ${TRAINING} \
 && java $(./jvm-options ${MODULE}) -XX:AOTCache=/trained/app/app.aot -XX:AOTMode=on -cp app.jar -version \
 && chmod 0444 /trained/app/app.aot \
 && find /trained -exec touch --date=@${SOURCE_DATE_EPOCH:-0} {} +

FROM program
ARG MODULE
ARG DESCRIPTION
ARG VERSION
ARG REVISION
ARG CREATED
ARG PORT
ARG HEALTH
ARG HEALTH_PORT
COPY --from=trained /trained/ /
# By default glibc has eight arenas for each core, and each keeps freed memory.
ENV MALLOC_ARENA_MAX=2 PROGRAM=${MODULE} HEALTH_PORT=${HEALTH_PORT} HEALTH_PATH=${HEALTH}
EXPOSE ${PORT}
USER 10001:10001
HEALTHCHECK --interval=10s --timeout=5s --start-period=180s --start-interval=1s --retries=3 CMD ["/app/healthy"]
# If the cache cannot be used, the JVM prints the reason and starts without it.
ENTRYPOINT ["bash", "-c", "exec java $(./jvm-options $PROGRAM) -XX:AOTCache=app.aot -jar app.jar \"$@\"", "java"]
LABEL org.opencontainers.image.title="winemall/${MODULE}" \
      org.opencontainers.image.description="${DESCRIPTION}" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.created="${CREATED}" \
      org.opencontainers.image.licenses="Apache-2.0"
