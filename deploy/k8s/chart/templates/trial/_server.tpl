{{/*
A StatefulSet of one pod with the volume "data", up to its containers. Takes a list of $shop, the
name, the id of the image's user, and the size of the disk.
*/}}
{{- define "winemall.trialServer" -}}
{{- $name := index . 1 }}
{{- $labels := include "winemall.labels" (list $name "trial") -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  serviceName: {{ $name }}
  replicas: 1
  # By default a pod that is not ready is never replaced, so no upgrade could correct a wrong image.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ $labels }}
  # The secrets of the next trial would not fit these data.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: {{ index . 3 }}}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "winemall.pod" (list (first .) (index . 2)) | nindent 6 }}
      terminationGracePeriodSeconds: 60
{{- end }}

{{/* The three probes, all with the given check. */}}
{{- define "winemall.trialProbes" -}}
startupProbe: { {{- . }}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300}
livenessProbe: { {{- . }}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
readinessProbe: { {{- . }}, periodSeconds: 5, timeoutSeconds: 3}
{{- end }}
