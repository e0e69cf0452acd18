# PostgreSQL's own image with pgBackRest. Compose mounts this directory at /opt/backup.
ARG BASE_IMAGE
FROM ${BASE_IMAGE}
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates jq pgbackrest \
 && rm -r /var/lib/apt/lists/*
ENV PATH=/opt/backup:$PATH
