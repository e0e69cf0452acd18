# Rendered by ../render from sources 5370d4b2909251204561b1d228efaf66aa1095d1885fcb25cc351eefe3109501
apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/enforce: restricted
  name: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: coupon-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: gateway
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: notification-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: order-orchestrator
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: order-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: product-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: user-service
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_SERVICES_COUPONSERVICE_ADDRESS: http://coupon-service:8084
  WINEMALL_SERVICES_NOTIFICATIONSERVICE_ADDRESS: http://notification-service:8086
  WINEMALL_SERVICES_ORDERORCHESTRATOR_ADDRESS: http://order-orchestrator:8085
  WINEMALL_SERVICES_ORDERSERVICE_ADDRESS: http://order-service:8083
  WINEMALL_SERVICES_PRODUCTSERVICE_ADDRESS: http://product-service:8082
  WINEMALL_SERVICES_USERSERVICE_ADDRESS: http://user-service:8081
kind: ConfigMap
metadata:
  name: addresses-mtmdd6hhmt
  namespace: winemall
---
apiVersion: v1
data:
  SPRING_DATA_REDIS_HOST: valkey
  SPRING_DATA_REDIS_PORT: "6379"
kind: ConfigMap
metadata:
  name: coupon-service-c9499tcg2k
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: coupons-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: coupon-service-database-m7ckbg6929
  namespace: winemall
---
apiVersion: v1
data:
  mails.json: |
    {
      "uid": "winemall-mails",
      "title": "WineMall: mails",
      "description": "Mails sent, waiting and failed",
      "tags": [
        "winemall"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "15s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "editable": true,
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus",
            "label": "Prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Mails waiting",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (kind) (winemall_mail_waiting)",
              "legendFormat": "{{kind}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 2,
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Oldest mail waiting",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (kind) (winemall_mail_oldest_age_seconds)",
              "legendFormat": "{{kind}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 3,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Sent",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (kind) (rate(winemall_mail_sent_total[$__rate_interval]))",
              "legendFormat": "{{kind}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 4,
          "gridPos": {
            "x": 8,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Postponed and failed",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(rate(winemall_mail_postponed_total[$__rate_interval]))",
              "legendFormat": "postponed",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "sum(rate(winemall_mail_failed_total[$__rate_interval]))",
              "legendFormat": "failed",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 5,
          "gridPos": {
            "x": 16,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "In doubt, without an address",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_mail_in_doubt)",
              "legendFormat": "in doubt",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "max(winemall_mail_without_address)",
              "legendFormat": "without an address",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 6,
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Duration of calls to the mail provider",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "rate(winemall_mail_call_seconds_sum[$__rate_interval]) / rate(winemall_mail_call_seconds_count[$__rate_interval])",
              "legendFormat": "mean",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 7,
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Bounces and complaints",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (kind) (increase(winemall_mail_feedback_total[$__rate_interval]))",
              "legendFormat": "{{kind}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        }
      ]
    }
  messages.json: |
    {
      "uid": "winemall-messages",
      "title": "WineMall: messages",
      "description": "Kafka consumers, dead letters and outboxes",
      "tags": [
        "winemall"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "15s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "editable": true,
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus",
            "label": "Prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Consumer lag, by consumer",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, client_id) (kafka_consumer_fetch_manager_records_lag)",
              "legendFormat": "{{client_id}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "description": "Records not handled yet. Reported by the consumers themselves, so a stopped consumer is missing.",
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 2,
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Records handled a second",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, consumer) (rate(winemall_poll_records_sum[$__rate_interval]))",
              "legendFormat": "{{service}} {{consumer}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 3,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Records in one poll",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (consumer) (rate(winemall_poll_records_sum[$__rate_interval])) / sum by (consumer) (rate(winemall_poll_records_count[$__rate_interval]))",
              "legendFormat": "{{consumer}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 4,
          "gridPos": {
            "x": 8,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Polls replayed record by record",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, consumer) (rate(winemall_poll_replays_total[$__rate_interval]))",
              "legendFormat": "{{service}} {{consumer}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 5,
          "gridPos": {
            "x": 16,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Dead letters waiting",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service, topic, consumer) (winemall_dead_letters)",
              "legendFormat": "{{service}} {{topic}} {{consumer}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 6,
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Oldest row in the outbox",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_outbox_oldest_age_seconds)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 7,
          "gridPos": {
            "x": 8,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Rows in the outbox",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_outbox_waiting)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 8,
          "gridPos": {
            "x": 16,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Parked rows in the outbox",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_outbox_parked)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        }
      ]
    }
  processes.json: |
    {
      "uid": "winemall-processes",
      "title": "WineMall: processes",
      "description": "Availability, memory, CPU and connections of the services",
      "tags": [
        "winemall"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "15s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "editable": true,
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus",
            "label": "Prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Processes that Prometheus reaches",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "up{job=~\"winemall/.+\"}",
              "legendFormat": "{{job}} {{instance}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 2,
          "gridPos": {
            "x": 8,
            "y": 0,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "CPU of each process",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "process_cpu_usage",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 3,
          "gridPos": {
            "x": 16,
            "y": 0,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Heap used",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, instance) (jvm_memory_used_bytes{area=\"heap\"})",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Time in garbage collection",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, instance) (rate(jvm_gc_pause_seconds_sum[$__rate_interval]))",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 5,
          "gridPos": {
            "x": 8,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Database connections in use",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, instance) (hikaricp_connections_active)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 6,
          "gridPos": {
            "x": 16,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Waiting for a database connection",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service, instance) (hikaricp_connections_pending)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Requests a second, by service",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (service) (rate(http_server_requests_seconds_count[$__rate_interval]))",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 8,
          "gridPos": {
            "x": 8,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "WebSocket connections",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(winemall_live_connections)",
              "legendFormat": "at the gateway",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "sum(winemall_live_subscribers)",
              "legendFormat": "customers that order-service feeds",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 9,
          "gridPos": {
            "x": 16,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Requests without rate limits",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(rate(winemall_limits_local_total[$__rate_interval]))",
              "legendFormat": "Redis did not respond",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 10,
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Databases that went back in time",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_database_rewound)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 11,
          "gridPos": {
            "x": 8,
            "y": 24,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Servers' clocks, off by",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service, server) (abs(winemall_clock_offset_seconds))",
              "legendFormat": "{{server}} and {{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        }
      ]
    }
  shop.json: |
    {
      "uid": "winemall-shop",
      "title": "WineMall: the shop",
      "description": "Orders, payments and sagas",
      "tags": [
        "winemall"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "15s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "editable": true,
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus",
            "label": "Prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Stuck sagas",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(max by (reason) (winemall_sagas_stuck))",
              "legendFormat": "stuck",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 2,
          "gridPos": {
            "x": 4,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Invariants broken",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "count(min by (rule) (winemall_audit_holds) == 0) or vector(0)",
              "legendFormat": "broken",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 3,
          "gridPos": {
            "x": 8,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Dead letters",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(max by (service, topic, consumer) (winemall_dead_letters))",
              "legendFormat": "waiting",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 4,
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Payments unanswered",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(max by (status) (winemall_payment_unanswered))",
              "legendFormat": "unanswered",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 5,
          "gridPos": {
            "x": 16,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Pool drift",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_pool_drift)",
              "legendFormat": "units",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 6,
          "gridPos": {
            "x": 20,
            "y": 0,
            "w": 4,
            "h": 4
          },
          "type": "stat",
          "title": "Services that do not respond to the gateway",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1
                  }
                ]
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "count(max by (name) (resilience4j_circuitbreaker_state{service=\"gateway\", state=\"open\"}) == 1) or vector(0)",
              "legendFormat": "circuit breakers open",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "reduceOptions": {
              "calcs": [
                "lastNotNull"
              ]
            },
            "colorMode": "background"
          }
        },
        {
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 4,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Orders a second",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(rate(http_server_requests_seconds_count{service=\"gateway\",method=\"POST\",uri=\"/api/orders\",status=~\"2..\"}[$__rate_interval]))",
              "legendFormat": "placed",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "sum(rate(winemall_saga_ended_total{state=\"ORDER_PAID\"}[$__rate_interval]))",
              "legendFormat": "paid",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "C",
              "expr": "sum(rate(winemall_saga_ended_total{state=\"ORDER_CANCELED\"}[$__rate_interval]))",
              "legendFormat": "cancelled",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 8,
          "gridPos": {
            "x": 12,
            "y": 4,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Refused and ended, by reason",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (reason) (rate(winemall_saga_ended_total{state=\"ORDER_CANCELED\"}[$__rate_interval]))",
              "legendFormat": "{{reason}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 9,
          "gridPos": {
            "x": 0,
            "y": 12,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Open sagas, by state",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (state) (winemall_sagas_open)",
              "legendFormat": "{{state}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "description": "All instances count the same rows, hence the max.",
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 10,
          "gridPos": {
            "x": 8,
            "y": 12,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Oldest open saga, by state",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (state) (winemall_sagas_oldest_age_seconds)",
              "legendFormat": "{{state}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "description": "ORDER_COMPLETED waits for the payment and AWAIT_STOCK for stock; the others should last seconds.",
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 11,
          "gridPos": {
            "x": 16,
            "y": 12,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Stuck sagas, by reason",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (reason) (winemall_sagas_stuck)",
              "legendFormat": "{{reason}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 12,
          "gridPos": {
            "x": 0,
            "y": 20,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Duration of requests to the gateway (p50, p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "histogram_quantile(0.5, sum by (le) (rate(http_server_requests_seconds_bucket{service=\"gateway\"}[$__rate_interval])))",
              "legendFormat": "p50",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "histogram_quantile(0.99, sum by (le) (rate(http_server_requests_seconds_bucket{service=\"gateway\"}[$__rate_interval])))",
              "legendFormat": "p99",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 13,
          "gridPos": {
            "x": 8,
            "y": 20,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Duration of a saga step (p99)",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "histogram_quantile(0.99, sum by (le, step, direction) (rate(winemall_saga_step_seconds_bucket[$__rate_interval])))",
              "legendFormat": "{{step}} {{direction}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 14,
          "gridPos": {
            "x": 16,
            "y": 20,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Responses of the gateway, by status",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (status) (rate(http_server_requests_seconds_count{service=\"gateway\"}[$__rate_interval]))",
              "legendFormat": "{{status}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 15,
          "gridPos": {
            "x": 0,
            "y": 28,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Payments under way",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (status) (winemall_payment_under_way)",
              "legendFormat": "{{status}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 16,
          "gridPos": {
            "x": 8,
            "y": 28,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Oldest payment under way",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (status) (winemall_payment_oldest_age_seconds)",
              "legendFormat": "{{status}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 17,
          "gridPos": {
            "x": 16,
            "y": 28,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Stale replies",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(rate(winemall_saga_stale_replies_total[$__rate_interval]))",
              "legendFormat": "stale replies",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 18,
          "gridPos": {
            "x": 0,
            "y": 36,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Refunds that customers wait for",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (state) (winemall_payment_refunds)",
              "legendFormat": "{{state}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 19,
          "gridPos": {
            "x": 12,
            "y": 36,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Disputes and differences",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0,
              "custom": {
                "stacking": {
                  "mode": "normal"
                },
                "fillOpacity": 20
              }
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_payment_disputes)",
              "legendFormat": "disputes",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "max(winemall_payment_differences)",
              "legendFormat": "differences from the ledger",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        }
      ]
    }
  stock.json: |
    {
      "uid": "winemall-stock",
      "title": "WineMall: stock and pools",
      "description": "Stock holds, queues, and pools of sale events and coupon campaigns",
      "tags": [
        "winemall"
      ],
      "timezone": "browser",
      "schemaVersion": 39,
      "refresh": "15s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "editable": true,
      "templating": {
        "list": [
          {
            "name": "datasource",
            "type": "datasource",
            "query": "prometheus",
            "label": "Prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "type": "timeseries",
          "title": "Holds of unpaid orders",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_stock_holds)",
              "legendFormat": "held",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "B",
              "expr": "max(winemall_stock_holds_expiring)",
              "legendFormat": "expire within a minute",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            },
            {
              "refId": "C",
              "expr": "max(winemall_stock_holds_overdue)",
              "legendFormat": "overdue",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 2,
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 6,
            "h": 8
          },
          "type": "timeseries",
          "title": "Orders queued for stock",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_stock_queue_waiting)",
              "legendFormat": "waiting",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 3,
          "gridPos": {
            "x": 18,
            "y": 0,
            "w": 6,
            "h": 8
          },
          "type": "timeseries",
          "title": "Longest wait in a queue for stock",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(winemall_stock_queue_oldest_age_seconds)",
              "legendFormat": "since",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 4,
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Customers queued in pools",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_pool_waiting)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "description": "Sale events (order-service) and coupon campaigns (coupon-service).",
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 5,
          "gridPos": {
            "x": 8,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Drift of the pools",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (service) (winemall_pool_drift)",
              "legendFormat": "{{service}}",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "description": "Units by which Redis and PostgreSQL differ. Anything but 0 pauses the pool.",
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 6,
          "gridPos": {
            "x": 16,
            "y": 8,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "Entry results dropped",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum(rate(winemall_event_results_dropped_total[$__rate_interval]))",
              "legendFormat": "dropped",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        },
        {
          "id": 7,
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 8,
            "h": 8
          },
          "type": "timeseries",
          "title": "The factory",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max(resilience4j_circuitbreaker_state{name=\"factory\",state=\"open\"})",
              "legendFormat": "circuit breaker open",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              }
            }
          ],
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi"
            }
          }
        }
      ]
    }
kind: ConfigMap
metadata:
  labels:
    grafana_dashboard: "1"
  name: dashboards
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_LIMITS_TRUSTEDPROXIES: 10.0.0.0/8
  WINEMALL_TRACING_SAMPLED: "0.01"
kind: ConfigMap
metadata:
  name: gateway-bt69692t7b
  namespace: winemall
---
apiVersion: v1
data:
  SPRING_KAFKA_SECURITY_PROTOCOL: SSL
  SPRING_KAFKA_SSL_BUNDLE: kafka
  SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERTIFICATE: file:/etc/winemall/kafka/user/user.crt
  SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_PRIVATEKEY: file:/etc/winemall/kafka/user/user.key
  SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE: file:/etc/winemall/kafka/cluster/ca.crt
  WINEMALL_KAFKA_SERVERS: winemall-kafka-bootstrap:9093
  WINEMALL_MESSAGING_CREATETOPICS: "false"
kind: ConfigMap
metadata:
  name: kafka-89h78tdf4d
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_DEADLETTERDIGEST_OPERATIONSADDRESS: operations@winemall.example
  WINEMALL_MAIL_FEEDBACK_TOPICS: arn:aws:sns:ap-northeast-2:000000000000:mails
  WINEMALL_MAIL_SES_REGION: ap-northeast-2
kind: ConfigMap
metadata:
  name: notification-service-777f258hb5
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: notifications-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: notification-service-database-k7g9t5kb85
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: orchestrator-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: order-orchestrator-database-8gm5chfmff
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_AUDIT_SCHEDULE_INTERVAL: 15m
kind: ConfigMap
metadata:
  name: order-orchestrator-mh7c28g2d2
  namespace: winemall
---
apiVersion: v1
data:
  SPRING_DATA_REDIS_HOST: valkey
  SPRING_DATA_REDIS_PORT: "6379"
kind: ConfigMap
metadata:
  name: order-service-c9499tcg2k
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: orders-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: order-service-database-bbh574bhbf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_REPLENISHMENT_FACTORY_URL: https://factory.winemall.example
kind: ConfigMap
metadata:
  name: product-service-8d6gkd6tfm
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: products-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: product-service-database-d87mk86bk5
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_MAIL_FROM: WineMall <no-reply@winemall.example>
  WINEMALL_MERCHANT_ADDRESS: 1 Sejong-daero, Jung-gu, Seoul
  WINEMALL_MERCHANT_BUSINESSNUMBER: 000-00-00000
  WINEMALL_MERCHANT_EMAIL: shop@winemall.example
  WINEMALL_MERCHANT_MAILORDERNUMBER: 2026-Seoul-0000
  WINEMALL_MERCHANT_NAME: WineMall
  WINEMALL_MERCHANT_PHONE: 02-0000-0000
  WINEMALL_MERCHANT_REPRESENTATIVE: Jane Roe
  WINEMALL_SHOP_URL: https://shop.winemall.example
kind: ConfigMap
metadata:
  name: shop-k5dt7m5t2m
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: users-rw:5432
  WINEMALL_POSTGRES_PARAMETERS: '&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt'
kind: ConfigMap
metadata:
  name: user-service-database-hbf75htf6g
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_ADMIN_EMAIL: admin@winemall.example
kind: ConfigMap
metadata:
  name: user-service-th5d9f6f4f
  namespace: winemall
---
apiVersion: v1
data:
  valkey.conf: |
    # The password, for clients and for a replica.
    include /etc/valkey/auth/auth.conf
    dir /data
    appendonly yes
    appendfsync everysec
    maxmemory 512mb
    # A place that was given out must not vanish to make room: writes are refused instead.
    maxmemory-policy noeviction
kind: ConfigMap
metadata:
  name: valkey-6ctg525hk5
  namespace: winemall
---
apiVersion: v1
kind: Service
metadata:
  name: coupon-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8084
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: coupon-service
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8080
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: gateway
---
apiVersion: v1
kind: Service
metadata:
  name: notification-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8086
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: notification-service
---
apiVersion: v1
kind: Service
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8085
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-orchestrator
---
apiVersion: v1
kind: Service
metadata:
  name: order-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8083
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-service
---
apiVersion: v1
kind: Service
metadata:
  name: product-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8082
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: product-service
---
apiVersion: v1
kind: Service
metadata:
  name: user-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8081
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: user-service
---
apiVersion: v1
kind: Service
metadata:
  name: valkey
  namespace: winemall
spec:
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  selector:
    app.kubernetes.io/component: primary
    app.kubernetes.io/name: valkey
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: coupon-service
  name: coupon-service
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: coupon-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: coupons-app
        - name: SPRING_DATA_REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_FIRSTCOME_RECEIPTKEY
          valueFrom:
            secretKeyRef:
              key: receipt-key
              name: coupon-service
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: coupon-service-database-m7ckbg6929
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: coupon-service-c9499tcg2k
        - configMapRef:
            name: shop-k5dt7m5t2m
        image: ghcr.io/winemall/coupon-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8084
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 896Mi
          requests:
            cpu: 250m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: coupon-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: coupons-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-coupon-service
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: gateway
  name: gateway
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: gateway
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: VALKEY_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_LIMITS_REDIS
          value: redis://:$(VALKEY_PASSWORD)@valkey:6379
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: gateway-bt69692t7b
        - configMapRef:
            name: shop-k5dt7m5t2m
        image: ghcr.io/winemall/gateway:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 8088
          name: metrics
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gateway
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: notification-service
  name: notification-service
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: notification-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: notifications-app
        - name: WINEMALL_MAIL_SES_ACCESSKEY
          valueFrom:
            secretKeyRef:
              key: ses-access-key
              name: notification-service
              optional: true
        - name: WINEMALL_MAIL_SES_SECRETKEY
          valueFrom:
            secretKeyRef:
              key: ses-secret-key
              name: notification-service
              optional: true
        - name: WINEMALL_MAIL_UNSUBSCRIBE_SECRET
          valueFrom:
            secretKeyRef:
              key: unsubscribe-secret
              name: notification-service
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: notification-service-database-k7g9t5kb85
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: notification-service-777f258hb5
        - configMapRef:
            name: shop-k5dt7m5t2m
        - secretRef:
            name: notification-service
        image: ghcr.io/winemall/notification-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8086
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 640Mi
          requests:
            cpu: 250m
            memory: 448Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: notifications-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-notification-service
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-orchestrator
  name: order-orchestrator
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: order-orchestrator
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orchestrator-app
        - name: WINEMALL_AUDITOR_SECRET
          valueFrom:
            secretKeyRef:
              key: secret
              name: auditor
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: order-orchestrator-database-8gm5chfmff
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: order-orchestrator-mh7c28g2d2
        - configMapRef:
            name: shop-k5dt7m5t2m
        image: ghcr.io/winemall/order-orchestrator:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8085
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 500m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-orchestrator
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: orchestrator-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-order-orchestrator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-service
  name: order-service
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: order-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-app
        - name: SPRING_DATA_REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_FIRSTCOME_RECEIPTKEY
          valueFrom:
            secretKeyRef:
              key: receipt-key
              name: order-service
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: order-service-database-bbh574bhbf
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: order-service-c9499tcg2k
        - configMapRef:
            name: shop-k5dt7m5t2m
        - secretRef:
            name: order-service
        image: ghcr.io/winemall/order-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8083
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 896Mi
          requests:
            cpu: 500m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: orders-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-order-service
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: product-service
  name: product-service
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: product-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: products-app
        - name: WINEMALL_REPLENISHMENT_DELIVERIES_SECRET
          valueFrom:
            secretKeyRef:
              key: deliveries-secret
              name: product-service
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: product-service-database-d87mk86bk5
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: product-service-8d6gkd6tfm
        - configMapRef:
            name: shop-k5dt7m5t2m
        image: ghcr.io/winemall/product-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8082
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 250m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: product-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: products-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-product-service
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: user-service
  name: user-service
  namespace: winemall
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: user-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: users-app
        - name: WINEMALL_ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              key: admin-password
              name: user-service
        - name: WINEMALL_AUDITOR_SECRET
          valueFrom:
            secretKeyRef:
              key: secret
              name: auditor
        - name: WINEMALL_KEYS_ENCRYPTIONSECRET
          valueFrom:
            secretKeyRef:
              key: keys-encryption-secret
              name: user-service
        - name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: user-service-database-hbf75htf6g
        - configMapRef:
            name: kafka-89h78tdf4d
        - configMapRef:
            name: user-service-th5d9f6f4f
        - configMapRef:
            name: shop-k5dt7m5t2m
        - secretRef:
            name: user-service
        image: ghcr.io/winemall/user-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8081
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 640Mi
          requests:
            cpu: 250m
            memory: 448Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
        - mountPath: /etc/winemall/kafka/user
          name: kafka-user
          readOnly: true
        - mountPath: /etc/winemall/kafka/cluster
          name: kafka-cluster
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: user-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        nodeTaintsPolicy: Honor
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: kafka-cluster
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: winemall-cluster-ca-cert
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: users-ca
      - name: kafka-user
        secret:
          items:
          - key: user.crt
            path: user.crt
          - key: user.key
            path: user.key
          secretName: kafka-user-service
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: valkey
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: valkey
  serviceName: valkey
  template:
    metadata:
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/name: valkey
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - valkey-server
        - /etc/valkey/valkey.conf
        image: valkey/valkey:9
        livenessProbe:
          periodSeconds: 10
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        name: valkey
        ports:
        - containerPort: 6379
          name: redis
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 250m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 2
          tcpSocket:
            port: redis
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/valkey/valkey.conf
          name: settings
          subPath: valkey.conf
        - mountPath: /etc/valkey/auth
          name: auth
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - configMap:
          name: valkey-6ctg525hk5
        name: settings
      - name: auth
        secret:
          items:
          - key: auth.conf
            path: auth.conf
          secretName: valkey
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: valkey-replica
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/name: valkey
  serviceName: valkey
  template:
    metadata:
      labels:
        app.kubernetes.io/component: replica
        app.kubernetes.io/name: valkey
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: valkey
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - valkey-server
        - /etc/valkey/valkey.conf
        - --replicaof
        - valkey
        - "6379"
        image: valkey/valkey:9
        livenessProbe:
          periodSeconds: 10
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        name: valkey
        ports:
        - containerPort: 6379
          name: redis
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 2
          tcpSocket:
            port: redis
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/valkey/valkey.conf
          name: settings
          subPath: valkey.conf
        - mountPath: /etc/valkey/auth
          name: auth
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - configMap:
          name: valkey-6ctg525hk5
        name: settings
      - name: auth
        secret:
          items:
          - key: auth.conf
            path: auth.conf
          secretName: valkey
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: coupon-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: notification-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: product-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: user-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: backups
  namespace: winemall
spec:
  configuration:
    data:
      compression: gzip
    destinationPath: s3://winemall-backups/
    s3Credentials:
      accessKeyId:
        key: access-key
        name: backups
      secretAccessKey:
        key: secret-key
        name: backups
    wal:
      compression: gzip
      maxParallel: 4
  retentionPolicy: 30d
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: coupon-service
  name: coupon-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: coupon-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: coupons-app
        envFrom:
        - configMapRef:
            name: coupon-service-database-m7ckbg6929
        image: ghcr.io/winemall/coupon-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: coupon-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: coupons-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: notification-service
  name: notification-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: notification-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: notifications-app
        envFrom:
        - configMapRef:
            name: notification-service-database-k7g9t5kb85
        image: ghcr.io/winemall/notification-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: notifications-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: order-orchestrator
  name: order-orchestrator-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: order-orchestrator
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orchestrator-app
        envFrom:
        - configMapRef:
            name: order-orchestrator-database-8gm5chfmff
        image: ghcr.io/winemall/order-orchestrator:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-orchestrator
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: orchestrator-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: order-service
  name: order-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: order-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-app
        envFrom:
        - configMapRef:
            name: order-service-database-bbh574bhbf
        image: ghcr.io/winemall/order-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: orders-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: product-service
  name: product-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: product-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: products-app
        envFrom:
        - configMapRef:
            name: product-service-database-d87mk86bk5
        image: ghcr.io/winemall/product-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: product-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: products-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: user-service
  name: user-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: user-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: users-app
        envFrom:
        - configMapRef:
            name: user-service-database-hbf75htf6g
        image: ghcr.io/winemall/user-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/winemall/postgres
          name: postgres
          readOnly: true
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: user-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
      - name: postgres
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: users-ca
  ttlSecondsAfterFinished: 604800
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: auditor
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/auditor
      property: secret
    secretKey: secret
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: auditor
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: backups
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/backups
      property: access-key
    secretKey: access-key
  - remoteRef:
      key: winemall/backups
      property: secret-key
    secretKey: secret-key
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: backups
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: coupon-service
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/coupon-service
      property: receipt-key
    secretKey: receipt-key
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: coupon-service
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-service
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/notification-service
      property: unsubscribe-secret
    secretKey: unsubscribe-secret
  dataFrom:
  - extract:
      key: winemall/notification-service
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: notification-service
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-service
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/order-service
      property: receipt-key
    secretKey: receipt-key
  dataFrom:
  - extract:
      key: winemall/order-service
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: order-service
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: product-service
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/product-service
      property: deliveries-secret
    secretKey: deliveries-secret
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: product-service
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: service-keys
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/service-keys
      property: keys
    secretKey: keys
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: service-keys
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: user-service
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/user-service
      property: admin-password
    secretKey: admin-password
  - remoteRef:
      key: winemall/user-service
      property: keys-encryption-secret
    secretKey: keys-encryption-secret
  dataFrom:
  - extract:
      key: winemall/user-service
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: user-service
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: valkey
  namespace: winemall
spec:
  data:
  - remoteRef:
      key: winemall/valkey
      property: password
    secretKey: password
  refreshInterval: 1h0m0s
  secretStoreRef:
    kind: ClusterSecretStore
    name: winemall
  target:
    creationPolicy: Owner
    name: valkey
    template:
      data:
        auth.conf: |
          requirepass {{ .password }}
          primaryauth {{ .password }}
        password: '{{ .password }}'
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  annotations:
    cert-manager.io/cluster-issuer: winemall
  name: winemall
  namespace: winemall
spec:
  gatewayClassName: winemall
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    hostname: shop.winemall.example
    name: http
    port: 80
    protocol: HTTP
  - allowedRoutes:
      namespaces:
        from: Same
    hostname: shop.winemall.example
    name: https
    port: 443
    protocol: HTTPS
    tls:
      certificateRefs:
      - kind: Secret
        name: shop-certificate
      mode: Terminate
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
  namespace: winemall
spec:
  hostnames:
  - shop.winemall.example
  parentRefs:
  - name: winemall
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 8080
    matches:
    - path:
        type: PathPrefix
        value: /
    timeouts:
      request: 0s
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
  namespace: winemall
spec:
  hostnames:
  - shop.winemall.example
  parentRefs:
  - name: winemall
    sectionName: http
  rules:
  - filters:
    - requestRedirect:
        scheme: https
        statusCode: 301
      type: RequestRedirect
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: winemall
  namespace: winemall
spec:
  entityOperator:
    topicOperator:
      resources:
        limits:
          memory: 384Mi
        requests:
          cpu: 100m
          memory: 384Mi
    userOperator:
      resources:
        limits:
          memory: 384Mi
        requests:
          cpu: 100m
          memory: 384Mi
      secretPrefix: kafka-
  kafka:
    authorization:
      type: simple
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      log.retention.hours: 72
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.min.isr: 2
      transaction.state.log.replication.factor: 3
      unclean.leader.election.enable: false
    listeners:
    - authentication:
        type: tls
      name: clients
      networkPolicyPeers:
      - podSelector:
          matchExpressions:
          - key: app.kubernetes.io/name
            operator: In
            values:
            - user-service
            - product-service
            - order-service
            - coupon-service
            - order-orchestrator
            - notification-service
          matchLabels:
            app.kubernetes.io/component: service
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: keda
      port: 9093
      tls: true
      type: internal
    rack:
      topologyKey: topology.kubernetes.io/zone
      type: topology-label
    template:
      kafkaContainer:
        env:
        - name: KAFKA_OPTS
          value: -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError
            -XX:-CreateCoredumpOnCrash
      pod:
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              strimzi.io/name: winemall-kafka
          matchLabelKeys:
          - strimzi.io/pool-name
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
      podDisruptionBudget:
        maxUnavailable: 1
    version: 4.3.0
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: brokers
  namespace: winemall
spec:
  replicas: 3
  resources:
    limits:
      memory: 6Gi
    requests:
      cpu: "2"
      memory: 6Gi
  roles:
  - broker
  storage:
    type: jbod
    volumes:
    - id: 0
      kraftMetadata: shared
      size: 200Gi
      type: persistent-claim
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: controllers
  namespace: winemall
spec:
  replicas: 3
  resources:
    limits:
      memory: 1Gi
    requests:
      cpu: 250m
      memory: 1Gi
  roles:
  - controller
  storage:
    type: jbod
    volumes:
    - id: 0
      kraftMetadata: shared
      size: 10Gi
      type: persistent-claim
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon.commands
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 24
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon.commands.redemption.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon.events
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon.events.coupons.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon.events.live.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: orchestrator.replies
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 24
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: orchestrator.replies.saga-replies.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.entries
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.entries.entry-history.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.events
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 24
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.events.orders.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.events.saga-events.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.events.shipments.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.events.vip.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.outcomes
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 24
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.outcomes.mail.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.outcomes.orders.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.queues
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.queues.queues.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.replies
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.replies.allotments.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order.settings
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 1
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.commands
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 24
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.commands.stock.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.events
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.events.pack-sizes.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.events.restock.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.events.staff.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.replenishments
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product.replenishments.factory.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.events
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.events.customer.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.events.leaving.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.events.queues.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.links
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
  partitions: 12
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user.links.links.dlt
  namespace: winemall
spec:
  config:
    min.insync.replicas: 2
    retention.ms: 2592000000
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: coupon-service
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: coupon-service.
        patternType: prefix
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: coupon.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: coupon.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: orchestrator.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: user.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: coupon.commands.redemption.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: user.events.queues.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: keda
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: product.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: order.outcomes
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: coupon.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: orchestrator.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: user-service.vip
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: product-service.stock
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: order-service.orders
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: coupon-service.redemption
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: order-orchestrator.saga-events
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: order-orchestrator.saga-replies
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: notification-service.mail
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: notification-service.orders
        patternType: literal
        type: group
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: notification-service
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: notification-service.
        patternType: prefix
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.outcomes
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.queues
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: product.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: coupon.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: user.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.outcomes.mail.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.events.orders.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.queues.queues.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.events.restock.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.events.staff.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: user.events.customer.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: user.links
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: user.links.links.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: coupon.events.coupons.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order-orchestrator
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: order-orchestrator.
        patternType: prefix
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      resource:
        name: product-service.stock
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: coupon-service.redemption
        patternType: literal
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: order.outcomes
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: product.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: coupon.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: orchestrator.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.events.saga-events.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: orchestrator.replies.saga-replies.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: order-service
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: order-service.
        patternType: prefix
        type: group
    - operations:
      - Describe
      resource:
        name: product-service.database
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: coupon-service.database
        patternType: literal
        type: group
    - operations:
      - Describe
      resource:
        name: order-orchestrator.database
        patternType: literal
        type: group
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.entries
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: order.queues
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.outcomes
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: product.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: coupon.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: user.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.outcomes.orders.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.replies.allotments.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.entries.entry-history.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: coupon.events.live.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: product.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.events.pack-sizes.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: user.events.leaving.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: product-service
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: product-service.
        patternType: prefix
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: order.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: product.commands
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: product.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.replenishments
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: orchestrator.replies
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.events.shipments.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.commands.stock.dlt
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: product.replenishments.factory.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  labels:
    strimzi.io/cluster: winemall
  name: user-service
  namespace: winemall
spec:
  authentication:
    type: tls
  authorization:
    acls:
    - operations:
      - Describe
      - Read
      resource:
        name: user-service.
        patternType: prefix
        type: group
    - operations:
      - Describe
      - Read
      resource:
        name: order.settings
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      resource:
        name: order.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: user.events
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Write
      resource:
        name: user.links
        patternType: literal
        type: topic
    - operations:
      - Describe
      - Read
      - Write
      resource:
        name: order.events.vip.dlt
        patternType: literal
        type: topic
    type: simple
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: coupon-service
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 2
  maxReplicaCount: 6
  minReplicaCount: 2
  scaleTargetRef:
    name: coupon-service
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: coupon-service.redemption
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: coupon.commands
    type: kafka
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: gateway
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 12
  minReplicaCount: 2
  scaleTargetRef:
    name: gateway
  triggers:
  - metadata:
      ignoreNullValues: "false"
      query: sum(rate(http_server_requests_seconds_count{service="gateway"}[1m]))
      serverAddress: http://prometheus-operated.monitoring.svc:9090
      threshold: "400"
    type: prometheus
  - metadata:
      ignoreNullValues: "false"
      query: sum(winemall_live_connections)
      serverAddress: http://prometheus-operated.monitoring.svc:9090
      threshold: "7500"
    type: prometheus
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: notification-service
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 2
  maxReplicaCount: 10
  minReplicaCount: 2
  scaleTargetRef:
    name: notification-service
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: notification-service.mail
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: order.outcomes
    type: kafka
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: notification-service.orders
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: order.events
    type: kafka
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 12
  minReplicaCount: 2
  scaleTargetRef:
    name: order-orchestrator
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: order-orchestrator.saga-events
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: order.events
    type: kafka
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: order-orchestrator.saga-replies
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: orchestrator.replies
    type: kafka
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: order-service
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 12
  minReplicaCount: 2
  scaleTargetRef:
    name: order-service
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: order-service.orders
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: order.outcomes
    type: kafka
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: product-service
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 12
  minReplicaCount: 2
  scaleTargetRef:
    name: product-service
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: product-service.stock
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: product.commands
    type: kafka
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: user-service
  namespace: winemall
spec:
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          policies:
          - periodSeconds: 60
            type: Pods
            value: 1
          stabilizationWindowSeconds: 300
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 2
  maxReplicaCount: 6
  minReplicaCount: 2
  scaleTargetRef:
    name: user-service
  triggers:
  - authenticationRef:
      name: kafka
    metadata:
      bootstrapServers: winemall-kafka-bootstrap.winemall.svc:9093
      consumerGroup: user-service.vip
      lagThreshold: "500"
      offsetResetPolicy: earliest
      tls: enable
      topic: order.events
    type: kafka
  - metadata:
      value: "70"
    metricType: Utilization
    type: cpu
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: kafka
  namespace: winemall
spec:
  secretTargetRef:
  - key: ca.crt
    name: winemall-cluster-ca-cert
    parameter: ca
  - key: user.crt
    name: kafka-keda
    parameter: cert
  - key: user.key
    name: kafka-keda
    parameter: key
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: databases
  namespace: winemall
spec:
  jobLabel: cnpg.io/cluster
  podMetricsEndpoints:
  - interval: 30s
    port: metrics
  selector:
    matchLabels:
      cnpg.io/podRole: instance
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gateway
  namespace: winemall
spec:
  podMetricsEndpoints:
  - interval: 15s
    path: /actuator/prometheus
    port: metrics
    relabelings:
    - replacement: winemall/$1
      sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      targetLabel: job
    scrapeTimeout: 5s
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: services
  namespace: winemall
spec:
  podMetricsEndpoints:
  - interval: 15s
    path: /actuator/prometheus
    port: http
    relabelings:
    - replacement: winemall/$1
      sourceLabels:
      - __meta_kubernetes_pod_label_app_kubernetes_io_name
      targetLabel: job
    scrapeTimeout: 5s
  selector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: NotIn
      values:
      - gateway
    matchLabels:
      app.kubernetes.io/component: service
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: strimzi
  namespace: winemall
spec:
  jobLabel: strimzi.io/kind
  namespaceSelector:
    any: true
  podMetricsEndpoints:
  - interval: 1m
    port: http
  selector:
    matchLabels:
      strimzi.io/kind: cluster-operator
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: platform
  namespace: winemall
spec:
  groups:
  - name: databases
    rules:
    - alert: DatabaseBackupMissing
      annotations:
        runbook_url: docs/runbook.md#a-database-lacks-a-backup-or-a-copy
        summary: The last backup of the database {{ $labels.job }} failed, or is more
          than a day old
      expr: max by (job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
        < time() - 26 * 3600 or max by (job) (barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{namespace="winemall"})
        > max by (job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
      for: 1h
      labels:
        severity: warning
    - alert: DatabaseLogNotArchived
      annotations:
        runbook_url: docs/runbook.md#a-database-lacks-a-backup-or-a-copy
        summary: The write-ahead log of the database {{ $labels.job }} is not archived
      expr: max by (job) (cnpg_pg_stat_archiver_last_failed_time{namespace="winemall"})
        > max by (job) (cnpg_pg_stat_archiver_last_archived_time{namespace="winemall"})
      for: 15m
      labels:
        severity: warning
    - alert: DatabaseCopyMissing
      annotations:
        runbook_url: docs/runbook.md#a-database-lacks-a-backup-or-a-copy
        summary: The database {{ $labels.job }} has {{ $value }} of its 2 copies
      expr: max by (job) (cnpg_pg_replication_streaming_replicas{namespace="winemall"})
        < 2
      for: 10m
      labels:
        severity: warning
    - alert: DatabaseCopyBehind
      annotations:
        runbook_url: docs/runbook.md#a-database-lacks-a-backup-or-a-copy
        summary: '{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its
          primary'
      expr: max by (job, pod) (cnpg_pg_replication_lag{namespace="winemall"}) > 60
      for: 5m
      labels:
        severity: warning
  - name: disks
    rules:
    - alert: DiskNearlyFull
      annotations:
        runbook_url: docs/runbook.md#a-disk-is-nearly-full
        summary: '{{ $value | humanizePercentage }} of the disk {{ $labels.persistentvolumeclaim
          }} is left'
      expr: kubelet_volume_stats_available_bytes{namespace="winemall"} / kubelet_volume_stats_capacity_bytes{namespace="winemall"}
        < 0.15
      for: 5m
      labels:
        severity: page
  - name: pods
    rules:
    - alert: PodNotReady
      annotations:
        runbook_url: docs/runbook.md#a-pod-of-kafka-or-valkey-is-lost
        summary: '{{ $labels.pod }} is not ready'
      expr: max by (pod) (kube_pod_info{namespace="winemall", pod=~"(winemall-(brokers|controllers)|valkey)-.+"})
        unless max by (pod) (kube_pod_status_ready{namespace="winemall", condition="true"})
        == 1
      for: 10m
      labels:
        severity: warning
  - name: releases
    rules:
    - alert: JobFails
      annotations:
        runbook_url: docs/runbook.md#a-release-does-not-get-through
        summary: The Job {{ $labels.job_name }} fails
      expr: max by (job_name) (kube_job_status_failed{namespace="winemall"}) > 0 unless
        max by (job_name) (kube_job_status_succeeded{namespace="winemall"}) > 0
      for: 10m
      labels:
        severity: warning
    - alert: RolloutStuck
      annotations:
        runbook_url: docs/runbook.md#a-release-does-not-get-through
        summary: New instances of {{ $labels.deployment }} do not become ready
      expr: max by (deployment) (kube_deployment_status_condition{namespace="winemall",
        condition="Progressing", status="false"}) == 1
      for: 5m
      labels:
        severity: warning
  - name: certificates
    rules:
    - alert: KafkaCertificateEnds
      annotations:
        runbook_url: docs/runbook.md#kafkas-certificates-run-out
        summary: Kafka's {{ $labels.type }} ends in {{ $value | humanizeDuration }},
          and was not renewed
      expr: min by (type) (strimzi_certificate_expiration_timestamp_ms{cluster="winemall"})
        / 1000 - time() < 25 * 86400
      for: 1h
      labels:
        severity: ticket
    - alert: KafkaCertificateNotTaken
      annotations:
        runbook_url: docs/runbook.md#kafkas-certificates-run-out
        summary: '{{ $labels.service }} still uses the certificates from before their
          renewal'
      expr: min by (service) (process_start_time_seconds{namespace="winemall", service!="gateway"})
        < scalar(max(strimzi_certificate_expiration_timestamp_ms{cluster="winemall"}))
        / 1000 - 365 * 86400
      for: 1d
      labels:
        severity: ticket
  - name: watching
    rules:
    - alert: PlatformUnwatched
      annotations:
        runbook_url: docs/runbook.md#backups-disks-certificates-or-pods-are-not-watched
        summary: Metrics of backups, disks, certificates or pods are missing
      expr: absent(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
        or absent(kubelet_volume_stats_available_bytes{namespace="winemall"}) or absent(strimzi_certificate_expiration_timestamp_ms{cluster="winemall"})
        or absent(kube_pod_status_ready{namespace="winemall"})
      for: 30m
      labels:
        severity: ticket
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: winemall
  namespace: winemall
spec:
  groups:
  - name: dead-letters
    rules:
    - alert: DeadLettersWaiting
      annotations:
        runbook_url: docs/runbook.md#dead-letters
        summary: '{{ $value }} dead letters of {{ $labels.topic }} are waiting in
          {{ $labels.service }} ({{ $labels.consumer }})'
      expr: max by (service, topic, consumer) (winemall_dead_letters) > 0
      for: 1m
      labels:
        severity: warning
    - alert: DeadLettersUncounted
      annotations:
        runbook_url: docs/runbook.md#dead-letters
        summary: No service reports its number of dead letters
      expr: absent(winemall_dead_letters)
      for: 5m
      labels:
        severity: warning
  - name: audit
    rules:
    - alert: AuditInvariantBroken
      annotations:
        description: GET /api/audit lists the violations.
        runbook_url: docs/runbook.md#the-audit-does-not-hold
        summary: 'Invariant broken: {{ $labels.rule }}'
      expr: min by (rule) (winemall_audit_holds) == 0
      for: 2m
      labels:
        severity: page
    - alert: AuditStale
      annotations:
        runbook_url: docs/runbook.md#the-audit-does-not-run
        summary: The last audit was {{ $value | humanizeDuration }} ago
      expr: min(winemall_audit_age_seconds) > 2700
      labels:
        severity: ticket
    - alert: AuditMissing
      annotations:
        runbook_url: docs/runbook.md#the-audit-does-not-run
        summary: There is no audit result
      expr: absent(winemall_audit_holds)
      for: 30m
      labels:
        severity: ticket
  - name: mail-feedback
    rules:
    - alert: MailComplaints
      annotations:
        runbook_url: docs/runbook.md#an-address-gets-no-mails
        summary: Recipients reported mails as spam; too many complaints suspend the
          SES account
      expr: sum(increase(winemall_mail_feedback_total{kind="COMPLAINT"}[1d])) > 0
      labels:
        severity: ticket
  - name: pools
    rules:
    - alert: PoolDrift
      annotations:
        runbook_url: docs/runbook.md#a-sale-event-is-not-open
        summary: Redis and PostgreSQL differ by {{ $value }} units in a pool of {{
          $labels.service }}; the pool is paused
      expr: max by (service) (winemall_pool_drift) > 0
      for: 10s
      labels:
        severity: page
  - name: servers
    rules:
    - alert: DatabaseRewound
      annotations:
        runbook_url: docs/runbook.md#a-database-went-back-in-time
        summary: The database of {{ $labels.service }} has lost transactions that
          it had confirmed
      expr: max by (service) (winemall_database_rewound) > 0
      labels:
        severity: page
    - alert: ClocksDiffer
      annotations:
        runbook_url: docs/runbook.md#clocks-differ
        summary: The clocks of {{ $labels.server }} and {{ $labels.service }} {{ $labels.instance
          }} differ by {{ $value | humanizeDuration }}
      expr: abs(winemall_clock_offset_seconds) > 2
      for: 1m
      labels:
        severity: page
  - name: processes
    rules:
    - alert: ServiceDown
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: '{{ $labels.job }} {{ $labels.instance }} does not respond'
      expr: up{job=~"winemall/.+"} == 0 unless (max_over_time(up{job=~"winemall/.+"}[1d])
        == 0 and on (job) up{job=~"winemall/.+"} == 1)
      for: 1m
      labels:
        severity: page
    - alert: ServiceGone
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: Prometheus finds no instance of {{ $labels.job }}
      expr: absent(up{job="winemall/gateway"}) or absent(up{job="winemall/user-service"})
        or absent(up{job="winemall/product-service"}) or absent(up{job="winemall/order-service"})
        or absent(up{job="winemall/coupon-service"}) or absent(up{job="winemall/order-orchestrator"})
        or absent(up{job="winemall/notification-service"})
      for: 2m
      labels:
        severity: page
    - alert: GatewayCircuitBreakerOpen
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: '{{ $labels.name }} does not respond to the gateway'
      expr: max by (name) (max_over_time(resilience4j_circuitbreaker_state{service="gateway",
        state="open", name!="redis"}[30s])) == 1
      for: 1m
      labels:
        severity: page
    - alert: GatewayErrors
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: '{{ $value | humanizePercentage }} of all requests to the gateway
          get a 5xx response'
      expr: sum(rate(http_server_requests_seconds_count{service="gateway", status=~"5.."}[2m]))
        / sum(rate(http_server_requests_seconds_count{service="gateway"}[2m])) > 0.01
      for: 2m
      labels:
        severity: page
    - alert: DatabaseConnectionsShort
      annotations:
        runbook_url: docs/runbook.md#database-connections-are-short
        summary: '{{ $value }} threads of {{ $labels.service }} wait for a database
          connection'
      expr: sum by (service, instance) (hikaricp_connections_pending) > 0
      for: 1m
      labels:
        severity: warning
    - alert: LimitsWithoutRedis
      annotations:
        runbook_url: docs/runbook.md#redis-is-lost
        summary: 'Each gateway applies the rate limits by itself: Redis does not respond'
      expr: sum(increase(winemall_limits_local_total[1m])) > 0
      for: 1m
      labels:
        severity: warning
    - alert: PageLoadsShed
      annotations:
        runbook_url: docs/runbook.md#the-gateway-sheds-load
        summary: The gateway is overloaded, and asks visitors to come back in a few
          seconds
      expr: sum(increase(winemall_requests_shed_total{priority="BROWSING"}[1m])) >
        0
      for: 2m
      labels:
        severity: warning
    - alert: LiveFeedLost
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: A gateway gets no changes of orders, so its open pages are not updated
      expr: min(winemall_live_feed_connected) == 0
      for: 2m
      labels:
        severity: warning
  - name: sagas
    rules:
    - alert: SagasStuck
      annotations:
        runbook_url: docs/runbook.md#a-saga-is-stuck
        summary: '{{ $value }} sagas are stuck: {{ $labels.reason }}'
      expr: max by (reason) (winemall_sagas_stuck{reason!="PAUSED"}) > 0
      for: 2m
      labels:
        severity: page
    - alert: SagasPausedForLong
      annotations:
        runbook_url: docs/runbook.md#a-saga-is-stuck
        summary: '{{ $value }} sagas are still paused by an operator'
      expr: max(winemall_sagas_stuck{reason="PAUSED"}) > 0
      for: 15m
      labels:
        severity: warning
    - alert: SagaUndecidedForLong
      annotations:
        runbook_url: docs/runbook.md#a-saga-is-stuck
        summary: An order has been undecided for {{ $value | humanizeDuration }}
      expr: max(winemall_sagas_oldest_age_seconds{state=~"ORDER_PENDING|CHECK_STOCK|APPLY_COUPON"})
        > 300
      labels:
        severity: page
    - alert: SagasUncounted
      annotations:
        runbook_url: docs/runbook.md#a-part-is-down
        summary: The number of open sagas is not reported
      expr: absent(winemall_sagas_open)
      for: 2m
      labels:
        severity: warning
    - alert: OrdersOverdueOrStockLost
      annotations:
        runbook_url: docs/runbook.md#orders-end-as-overdue-or-stock_lost
        summary: '{{ $value | humanize }} orders ended as {{ $labels.reason }} in
          ten minutes'
      expr: sum by (reason) (increase(winemall_saga_ended_total{reason=~"OVERDUE|STOCK_LOST"}[10m]))
        > 0
      labels:
        severity: warning
  - name: messages
    rules:
    - alert: OutboxOld
      annotations:
        runbook_url: docs/runbook.md#messages-stay-in-the-outbox
        summary: A message of {{ $labels.service }} has been in the outbox for {{
          $value | humanizeDuration }}
      expr: max by (service) (winemall_outbox_oldest_age_seconds) > 60
      labels:
        severity: page
    - alert: OutboxParked
      annotations:
        runbook_url: docs/runbook.md#messages-stay-in-the-outbox
        summary: '{{ $value }} messages of {{ $labels.service }} are parked after
          too many attempts'
      expr: max by (service) (winemall_outbox_parked) > 0
      labels:
        severity: page
    - alert: ConsumerBehind
      annotations:
        runbook_url: docs/runbook.md#a-consumer-is-behind
        summary: '{{ $labels.client_id }} is {{ $value }} records behind and does
          not catch up'
      expr: sum by (service, client_id) (kafka_consumer_fetch_manager_records_lag)
        > 10000 and sum by (service, client_id) (delta(kafka_consumer_fetch_manager_records_lag[2m]))
        >= 0
      for: 2m
      labels:
        severity: warning
    - alert: PollsReplayed
      annotations:
        runbook_url: docs/runbook.md#a-consumer-is-behind
        summary: Polls of {{ $labels.consumer }} ({{ $labels.service }}) fail and
          are replayed record by record
      expr: sum by (service, consumer) (increase(winemall_poll_replays_total[5m]))
        > 5
      labels:
        severity: warning
  - name: payments
    rules:
    - alert: PaymentsUnanswered
      annotations:
        runbook_url: docs/runbook.md#payments-do-not-settle
        summary: The payment provider has not answered for {{ $value }} payments
      expr: sum(max by (status) (winemall_payment_unanswered)) > 0
      for: 1m
      labels:
        severity: page
    - alert: PaymentsDoNotMove
      annotations:
        runbook_url: docs/runbook.md#payments-do-not-settle
        summary: A payment has been in status {{ $labels.status }} for {{ $value |
          humanizeDuration }}
      expr: max by (status) (winemall_payment_oldest_age_seconds) > 60
      labels:
        severity: page
    - alert: PaymentKeyRefused
      annotations:
        runbook_url: docs/runbook.md#payments-do-not-settle
        summary: The payment provider refuses our API key
      expr: sum(increase(winemall_payment_key_refused_total[5m])) > 0
      labels:
        severity: page
    - alert: PaymentProviderSilent
      annotations:
        runbook_url: docs/runbook.md#payments-do-not-settle
        summary: The payment provider does not respond
      expr: max(max_over_time(resilience4j_circuitbreaker_state{name="payment-provider",state="open"}[30s]))
        == 1
      for: 1m
      labels:
        severity: page
    - alert: RefundsHang
      annotations:
        runbook_url: docs/runbook.md#a-refund-hangs-or-has-failed
        summary: A refund has not moved for {{ $value | humanizeDuration }}
      expr: max(winemall_payment_refunds_oldest_age_seconds{state="REQUESTED"}) >
        300 or max(winemall_payment_refunds_oldest_age_seconds{state="ACCEPTED"})
        > 864000
      labels:
        severity: ticket
    - alert: RefundFailed
      annotations:
        runbook_url: docs/runbook.md#a-refund-hangs-or-has-failed
        summary: '{{ $value }} refunds have failed, and wait for staff'
      expr: max(winemall_payment_refunds{state="FAILED"}) > 0
      labels:
        severity: ticket
    - alert: PaymentsDiffer
      annotations:
        runbook_url: docs/runbook.md#a-payment-differs-from-the-ledger
        summary: '{{ $value }} payments differ from the provider''s ledger'
      expr: max(winemall_payment_differences) > 0
      for: 2m
      labels:
        severity: page
    - alert: PaymentDisputed
      annotations:
        runbook_url: docs/runbook.md#a-payment-is-disputed
        summary: '{{ $value }} payments are disputed'
      expr: max(winemall_payment_disputes) > 0
      labels:
        severity: ticket
  - name: stock
    rules:
    - alert: HoldsOverdue
      annotations:
        runbook_url: docs/runbook.md#expired-holds-are-not-removed
        summary: '{{ $value }} expired holds are not removed'
      expr: max(winemall_stock_holds_overdue) > 0
      for: 2m
      labels:
        severity: warning
    - alert: FactorySilent
      annotations:
        runbook_url: docs/runbook.md#the-factory-takes-no-orders
        summary: The factory does not respond
      expr: max(max_over_time(resilience4j_circuitbreaker_state{name="factory",state="open"}[1m]))
        == 1
      for: 10m
      labels:
        severity: warning
  - name: mails
    rules:
    - alert: MailsOld
      annotations:
        runbook_url: docs/runbook.md#mails-do-not-leave
        summary: A mail of kind {{ $labels.kind }} has been waiting for {{ $value
          | humanizeDuration }}
      expr: max by (kind) (winemall_mail_oldest_age_seconds{kind!~"ANNOUNCEMENT|RELEASE_REMINDER"})
        > 600
      for: 5m
      labels:
        severity: warning
    - alert: MailsFailed
      annotations:
        runbook_url: docs/runbook.md#mails-do-not-leave
        summary: '{{ $value | humanize }} mails of kind {{ $labels.kind }} failed
          in ten minutes'
      expr: sum by (kind) (increase(winemall_mail_failed_total[10m])) > 0
      labels:
        severity: warning
    - alert: MailsInDoubt
      annotations:
        runbook_url: docs/runbook.md#mails-do-not-leave
        summary: '{{ $value }} mails are IN_DOUBT: an operator has to decide whether
          to send them again'
      expr: max(winemall_mail_in_doubt) > 0
      for: 5m
      labels:
        severity: ticket
  - name: sale-events
    rules:
    - alert: EntryResultsDropped
      annotations:
        runbook_url: docs/runbook.md#entry-results-are-dropped
        summary: '{{ $value | humanize }} entry results were not sent to order.entries'
      expr: sum(increase(winemall_event_results_dropped_total[5m])) > 0
      labels:
        severity: ticket
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupon-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8084
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupon-service-to-coupons
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: coupons
  podSelector:
    matchLabels:
      app.kubernetes.io/name: coupon-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupons
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: coupon-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: coupons
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupons-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: coupons
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: coupons
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: coupons
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-all
  namespace: winemall
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: door
  namespace: winemall
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: gateway-system
    ports:
    - port: 8080
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
  namespace: winemall
spec:
  egress:
  - to:
    - podSelector:
        matchLabels:
          strimzi.io/cluster: winemall
  - ports:
    - port: 443
    - port: 6443
  podSelector:
    matchLabels:
      strimzi.io/cluster: winemall
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  podSelector: {}
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8086
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-service-to-notifications
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: notifications
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: notification-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: notifications
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: notifications
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: notifications
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: notifications
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orchestrator
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: order-orchestrator
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: orchestrator
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orchestrator-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orchestrator
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orchestrator
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: orchestrator
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    ports:
    - port: 8085
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-orchestrator-to-orchestrator
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orchestrator
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-orchestrator
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8083
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service-to-orders
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orders
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: order-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: orders
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orders
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: orders
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: orders
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: product-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8082
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: product-service-to-products
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: products
  podSelector:
    matchLabels:
      app.kubernetes.io/name: product-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: products
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: product-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: products
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: products-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: products
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: products
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: products
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-kafka
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 9093
    to:
    - podSelector:
        matchLabels:
          strimzi.io/broker-role: "true"
          strimzi.io/name: winemall-kafka
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - user-service
      - product-service
      - order-service
      - coupon-service
      - order-orchestrator
      - notification-service
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-collector
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 4318
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-outside
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 443
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - order-service
      - product-service
      - notification-service
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-valkey
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 6379
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: primary
          app.kubernetes.io/name: valkey
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - gateway
      - order-service
      - coupon-service
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: user-service
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8081
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: user-service-to-users
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: users
  podSelector:
    matchLabels:
      app.kubernetes.io/name: user-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: users
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: user-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      cnpg.io/cluster: users
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: users-among-themselves
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    - port: 8000
    to:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: users
  - ports:
    - port: 443
    - port: 6443
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: users
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
    - port: 8000
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
  podSelector:
    matchLabels:
      cnpg.io/cluster: users
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: valkey
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - gateway
          - order-service
          - coupon-service
        matchLabels:
          app.kubernetes.io/component: service
    ports:
    - port: 6379
  podSelector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: valkey
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: valkey-replica
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 6379
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: primary
          app.kubernetes.io/name: valkey
  podSelector:
    matchLabels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/name: valkey
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: valkey-to-its-replica
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: replica
          app.kubernetes.io/name: valkey
    ports:
    - port: 6379
  podSelector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: valkey
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: watching
  namespace: winemall
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 8081
    - port: 8082
    - port: 8083
    - port: 8084
    - port: 8085
    - port: 8086
    - port: 8088
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Ingress
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: coupons
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: coupons
      owner: coupons
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 50Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: notifications
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: notifications
      owner: notifications
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 100Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orchestrator
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: orchestrator
      owner: orchestrator
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 200Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: orders
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: orders
      owner: orders
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 200Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: products
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: products
      owner: products
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 50Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: users
  namespace: winemall
spec:
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  bootstrap:
    initdb:
      database: users
      owner: users
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  postgresql:
    parameters:
      max_connections: "150"
      shared_buffers: 1GB
    pg_hba:
    - hostnossl all all all reject
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  primaryUpdateStrategy: unsupervised
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "1"
      memory: 4Gi
  storage:
    size: 20Gi
  walStorage:
    size: 20Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: coupons
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: coupons
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 30 18 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: notifications
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: notifications
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 50 18 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: orchestrator
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: orchestrator
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 40 18 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: orders
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: orders
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 20 18 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: products
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: products
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 10 18 * * *
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: users
  namespace: winemall
spec:
  backupOwnerReference: self
  cluster:
    name: users
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 18 * * *
