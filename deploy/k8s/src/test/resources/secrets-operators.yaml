# The Secrets that are created by hand for examples/values-operators.yaml.
--- {apiVersion: v1, kind: Secret, metadata: {name: redis}, stringData: {password: any}}
--- {apiVersion: v1, kind: Secret, metadata: {name: backups}, stringData: {access-key: any, secret-key: any}}
