apiVersion: v1
kind: Pod
metadata: {name: customer}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: customer
      image: localhost/winemall/gateway:VERSION
      command: [bash, /script/customer.sh]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: script, mountPath: /script}]
  volumes: [{name: script, configMap: {name: customer}}]
