# For load tests, with thousands of customers behind one address.
winemall.limits:
  ordinary:
    person: {rate: 10000, burst: 1000000}
    address: {rate: 1000000, burst: 10000000}
  credentials:
    person: {rate: 10000, burst: 1000000}
    address: {rate: 1000000, burst: 10000000}
winemall.quotas.shares: false
