{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.envoyGateway.enabled }}
{{- $envoy := $shop.envoyGateway }}
{{- $settings := $shop.services.gateway.settings }}
{{- $url := get $settings "WINEMALL_SHOP_URL" | regexFind "^https://[^:/]+/?$" | required "Envoy Gateway needs settings.WINEMALL_SHOP_URL in the form https://HOST." }}
{{- $host := (urlParse $url).hostname }}
{{- $_ := required "Set settings.WINEMALL_LIMITS_TRUSTEDPROXIES to the network of Envoy's pods, or all customers share one rate limit." $settings.WINEMALL_LIMITS_TRUSTEDPROXIES }}
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: winemall
  annotations: {{ toJson $envoy.annotations }}
spec:
  gatewayClassName: {{ $envoy.className }}
  infrastructure:
    parametersRef: {group: gateway.envoyproxy.io, kind: EnvoyProxy, name: winemall}
  listeners:
    - {name: http, protocol: HTTP, port: 80, hostname: {{ $host }}}
    - name: https
      protocol: HTTPS
      port: 443
      hostname: {{ $host }}
      tls:
        mode: Terminate
        certificateRefs:
          - {kind: Secret, name: {{ $envoy.certificateSecret }}}
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: EnvoyProxy
metadata:
  name: winemall
spec:
  provider:
    type: Kubernetes
    kubernetes:
      envoyDeployment:
        replicas: {{ $envoy.replicas }}
        container:
          resources: {{ toJson $envoy.resources }}
      envoyPDB: {maxUnavailable: 1}
      envoyService:
        # The rate limits need the addresses of the clients.
        externalTrafficPolicy: Local
        annotations: {{ toJson $envoy.serviceAnnotations }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - {name: winemall, sectionName: https}
  hostnames: [{{ $host }}]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      # The gateway has its own timeouts, up to nearly a minute. Envoy's default is 15 s.
      timeouts: {request: 0s}
      backendRefs:
        - {name: gateway, port: {{ $shop.services.gateway.port }}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
spec:
  parentRefs:
    - {name: winemall, sectionName: http}
  hostnames: [{{ $host }}]
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect: {scheme: https, statusCode: 301}
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: shop
spec:
  targetRefs:
    - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}
  # Each of these is 1,024 by default, and the WebSocket of an open page counts.
  circuitBreaker:
    maxConnections: {{ int $envoy.connectionsMax }}
    maxParallelRequests: {{ int $envoy.connectionsMax }}
    maxPendingRequests: {{ int $envoy.connectionsMax }}
  timeout:
    http:
      # Envoy has to close an idle connection before the gateway does, or a request on it can fail.
      connectionIdleTimeout: 30s
      # A route without a request timeout would otherwise keep a stalled request for ever.
      streamIdleTimeout: 5m
{{- end }}
