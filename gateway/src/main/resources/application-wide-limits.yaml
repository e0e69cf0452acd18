# In load tests, a few customers send the requests of thousands. This profile includes shared-address.
winemall.limits:
  ordinary.person: {rate: 10000, burst: 1000000}
  credentials.person: {rate: 10000, burst: 1000000}
