# For trials and load tests, in which all customers have one address.
winemall.limits:
  ordinary.address: {rate: 1000000, burst: 10000000}
  credentials.address: {rate: 1000000, burst: 10000000}
winemall.quotas.shares: false
