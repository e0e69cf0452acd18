{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.trial }}
apiVersion: v1
kind: Service
metadata:
  name: postgres
spec:
  clusterIP: None
  selector: {{ include "winemall.labels" (list "postgres" "trial") }}
  ports:
    - {name: postgres, port: 5432, targetPort: postgres}
---
{{ include "winemall.trialServer" (list $shop "postgres" 999 "20Gi") }}
      containers:
        - name: postgres
          image: {{ $shop.trialImages.postgres }}
          # This is enough for two instances of each service, and for a third during a rollout.
          args: [-c, max_connections=200]
          ports:
            - {name: postgres, containerPort: 5432}
          env:
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres, key: password}
            {{- range omit $shop.services "gateway" }}
            {{- include "winemall.env" (dict (print (upper .database) "_PASSWORD") .postgres.password) | trim | nindent 12 }}
            {{- end }}
          # The probes use TCP, because PostgreSQL listens only on its socket until the databases are created.
          {{- include "winemall.trialProbes" "exec: {command: [pg_isready, -h, 127.0.0.1, -U, postgres]}" | nindent 10 }}
          resources:
            requests: {cpu: 100m, memory: 768Mi}
            limits: {memory: 1536Mi}
          securityContext: {{ include "winemall.containerSecurity" . }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql}
            - {name: databases, mountPath: /docker-entrypoint-initdb.d}
            - {name: socket, mountPath: /var/run/postgresql}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: databases
          # 0555: executable, so that the image runs it as a separate script.
          configMap: {name: postgres-databases, defaultMode: 365}
        - name: socket
          emptyDir: {}
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: postgres-databases
data:
  databases.sh: |
    #!/bin/sh
    # A database and a role for each service, once, when PostgreSQL has no data yet.
    set -eu

    make() {
      psql --quiet --set=ON_ERROR_STOP=1 --username=postgres --set=name="$1" --set=password="$2" <<'SQL'
    create role :"name" login password :'password';
    create database :"name" owner :"name" template template0 encoding 'UTF8' locale 'C.UTF-8';
    revoke connect on database :"name" from public;
    SQL
    }
    {{- range omit $shop.services "gateway" }}
    make {{ .database }} "${{ upper .database }}_PASSWORD"
    {{- end }}
{{- end }}
