{{- /* A value that is already in the cluster is kept, because the data on the disks depend on it. */}}
{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.trial }}
{{- $own := dict "WINEMALL_FIRSTCOME_RECEIPTKEY" (include "winemall.receiptKey" .) }}
{{- range list "WINEMALL_REPLENISHMENT_DELIVERIES_SECRET" "WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET" }}
  {{- $_ := set $own . (print "whsec_" (randBytes 32)) }}
{{- end }}
{{- $secrets := dict $shop.secret $own "postgres" (dict "password" (randAlphaNum 40)) }}
{{- range $shop.services }}
  {{- range .secrets }}
    {{- $_ := merge $own (dict . (randAlphaNum 40)) }}
  {{- end }}
  {{- range pick . "postgres" "redis" }}
    {{- $_ := merge $secrets (dict .password.secret (dict .password.key (randAlphaNum 40))) }}
  {{- end }}
{{- end }}
{{- range $name, $values := $secrets }}
{{- $existing := lookup "v1" "Secret" $.Release.Namespace $name }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
data:
  {{- range $key, $value := $values }}
  {{ $key }}: {{ dig "data" $key (b64enc $value) $existing }}
  {{- end }}
{{- end }}
{{- end }}

{{- /* A private JWK on P-256. Its three numbers have fixed places in the 121 bytes of such a key. */}}
{{- define "winemall.receiptKey" -}}
{{- $der := regexReplaceAll "-----.*-----|\n" (genPrivateKey "ecdsa") "" | b64dec }}
{{- $key := dict "kty" "EC" "crv" "P-256" "kid" (randAlphaNum 16) }}
{{- range $part, $start := dict "d" 7 "x" 57 "y" 89 }}
  {{- $_ := set $key $part (substr $start (add $start 32 | int) $der | b64enc | replace "+" "-" | replace "/" "_" | trimSuffix "=") }}
{{- end }}
{{- toJson $key }}
{{- end }}
