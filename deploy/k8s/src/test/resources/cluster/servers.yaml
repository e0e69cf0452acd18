# The servers that a reader already has, each with TLS and a login. They keep no data beyond their pods.
apiVersion: v1
kind: Pod
metadata: {name: postgres, labels: {server: postgres}}
spec:
  securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
  containers:
    - name: postgres
      image: postgres:18.6
      args: [-c, max_connections=250, -c, ssl=on, -c, ssl_cert_file=/tls/server.crt, -c, ssl_key_file=/tls/server.key]
      env: [{name: POSTGRES_PASSWORD, value: only-for-tests}]
      ports: [{containerPort: 5432}]
      readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1]}, periodSeconds: 2}
      volumeMounts: [{name: tls, mountPath: /tls}]
  # 0440, because PostgreSQL rejects a key that everybody can read.
  volumes: [{name: tls, secret: {secretName: tls, defaultMode: 288}}]
---
apiVersion: v1
kind: Pod
metadata: {name: kafka-1, labels: {server: kafka}}
spec:
  enableServiceLinks: false
  containers:
    - name: kafka
      image: apache/kafka:4.4.0
      env:
        - {name: KAFKA_HEAP_OPTS, value: -Xmx512m}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: 1@localhost:9094}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: ADMIN}
        - {name: KAFKA_LISTENERS, value: "ADMIN://localhost:9092,CLIENTS://:9093,CONTROLLER://localhost:9094"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "ADMIN://localhost:9092,CLIENTS://kafka-1.winemall-servers:9093"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "ADMIN:PLAINTEXT,CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-512}
        - name: KAFKA_LISTENER_NAME_CLIENTS_SCRAM___SHA___512_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required;
        - {name: KAFKA_SSL_KEYSTORE_TYPE, value: PEM}
        - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /tls/server.pem}
        - {name: KAFKA_AUTHORIZER_CLASS_NAME, value: org.apache.kafka.metadata.authorizer.StandardAuthorizer}
        # Only a program in this pod can connect without a login.
        - {name: KAFKA_SUPER_USERS, value: "User:ANONYMOUS"}
        - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_LOG_DIRS, value: /tmp/kafka}
      ports: [{containerPort: 9093}]
      readinessProbe: {tcpSocket: {port: 9093}, periodSeconds: 2}
      volumeMounts: [{name: tls, mountPath: /tls}]
  volumes: [{name: tls, secret: {secretName: tls}}]
---
apiVersion: v1
kind: Pod
metadata: {name: redis, labels: {server: redis}}
spec:
  containers:
    - name: valkey
      image: valkey/valkey:9.1.2
      command: [valkey-server, --port, "0", --tls-port, "6379", --tls-auth-clients, "no", --requirepass, only-for-tests]
      args: [--tls-cert-file, /tls/server.crt, --tls-key-file, /tls/server.key, --appendonly, "yes"]
      ports: [{containerPort: 6379}]
      readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 2}
      volumeMounts: [{name: tls, mountPath: /tls}]
  volumes: [{name: tls, secret: {secretName: tls}}]
