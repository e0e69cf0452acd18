# The secret is public: the service rejects it unless this profile is active. Delays are short, for demos.
winemall:
  replenishment:
    retry-delays: [500ms, 1s, 3s, 9s]
    failure-cooldown: 1m
    deliveries.secret: whsec_dGhlc2UgZGVsaXZlcmllcyBhcmUgZm9yIHRoZSBsb2NhbCBtYWxsIG9ubHk=
  advertisement.resume-after: 5s
  photos.private-networks: ["127.0.0.0/8", "::1/128"]
