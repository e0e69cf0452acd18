winemall.replenishment.deliveries.secret: whsec_YSBzZWNyZXQgdGhhdCBpcyBsb25nIGVub3VnaCBmb3IgYSB0ZXN0

# Tests share it, and some are about a supplier that fails.
resilience4j.circuitbreaker.instances.factory.minimum-number-of-calls: 1000
resilience4j.circuitbreaker.instances.factory.sliding-window-size: 1000
