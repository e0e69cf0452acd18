# Builds the jars on a machine that has only Docker.
FROM maven:3.10-eclipse-temurin-25 AS maven

FROM node:26-slim
COPY --from=maven /opt/java/openjdk /opt/java/openjdk
COPY --from=maven /usr/share/maven /usr/share/maven
ENV JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8 PATH=/opt/java/openjdk/bin:/usr/share/maven/bin:$PATH
