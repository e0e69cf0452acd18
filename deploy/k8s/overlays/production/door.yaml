# The public address of the shop. Set the class of your implementation and your host.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: winemall
  annotations:
    # cert-manager issues the listener's certificate, if its support for Gateways is enabled
    # (README.md).
    cert-manager.io/cluster-issuer: winemall
spec:
  gatewayClassName: winemall
  listeners:
    - name: http
      protocol: HTTP
      port: 80
      hostname: shop.winemall.example
      allowedRoutes: {namespaces: {from: Same}}
    - name: https
      protocol: HTTPS
      port: 443
      hostname: shop.winemall.example
      allowedRoutes: {namespaces: {from: Same}}
      tls:
        mode: Terminate
        certificateRefs:
          - {kind: Secret, name: shop-certificate}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - {name: winemall, sectionName: https}
  hostnames: [shop.winemall.example]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      # The gateway has its own timeouts, up to nearly a minute. Envoy's default is 15 s.
      timeouts: {request: 0s}
      backendRefs:
        - {name: gateway, port: 8080}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
spec:
  parentRefs:
    - {name: winemall, sectionName: http}
  hostnames: [shop.winemall.example]
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect: {scheme: https, statusCode: 301}
