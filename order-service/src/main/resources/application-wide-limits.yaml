# Tests and demonstrations reserve whole deliveries, and in load tests a few customers order for all.
winemall:
  backorders.units-max: 100
  orders.unpaid:
    bottles-max: 0
    lapsed-orders-max: 0
