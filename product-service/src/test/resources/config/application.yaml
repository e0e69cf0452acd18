winemall.replenishment.deliveries.secret: whsec_YSBzZWNyZXQgdGhhdCBpcyBsb25nIGVub3VnaCBmb3IgYSB0ZXN0
winemall.photos.private-networks: ["127.0.0.0/8", "::1/128"]

# Tests share it, and some are about a supplier that fails.
resilience4j.circuitbreaker.instances.supplier.minimum-number-of-calls: 1000
resilience4j.circuitbreaker.instances.supplier.sliding-window-size: 1000
