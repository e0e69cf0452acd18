{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.trial }}
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  clusterIP: None
  # The broker has to reach itself before it is ready.
  publishNotReadyAddresses: true
  selector: {{ include "winemall.labels" (list "kafka" "trial") }}
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
---
{{ include "winemall.trialServer" (list $shop "kafka" 1000 "10Gi") }}
      containers:
        - name: kafka
          image: {{ $shop.trialImages.kafka }}
          ports:
            - {name: kafka, containerPort: 9092}
          env:
            - {name: CLUSTER_ID, value: d2luZW1hbGwtc21hbGwtMQ}
            - name: KAFKA_OPTS
              value: -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError -XX:-CreateCoredumpOnCrash
            - {name: KAFKA_HEAP_OPTS, value: -Xms512m -Xmx512m}
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "CLIENTS://:9092,CONTROLLER://127.0.0.1:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENTS://kafka:9092"}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENTS}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
              value: CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: 1@127.0.0.1:9093}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data}
            - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
            - {name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR, value: "1"}
            - {name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS, value: "0"}
          {{- include "winemall.trialProbes" "tcpSocket: {port: kafka}" | nindent 10 }}
          resources:
            requests: {cpu: 100m, memory: 768Mi}
            limits: {memory: 1280Mi}
          securityContext: {{ include "winemall.containerSecurity" . }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data, subPath: log}
            # For the generated settings and the log.
            - {name: settings, mountPath: /opt/kafka/config}
            - {name: logs, mountPath: /opt/kafka/logs}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          emptyDir: {}
        - name: logs
          emptyDir: {sizeLimit: 256Mi}
        - name: tmp
          emptyDir: {}
{{- end }}
