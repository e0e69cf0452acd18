# What the services need, one instance of each, and the Ingress to the gateway.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../valkey
  - door.yaml
  - kafka.yaml
  - simulators.yaml
  - postgres.yaml
configMapGenerator:
  - name: postgres-databases
    files: [databases.sh]
patches:
  - target: {kind: StatefulSet, name: valkey}
    patch: |-
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 100m}
