# Well-known values, rejected outside of this profile.
winemall:
  keys.encryption-secret: this-secret-is-for-the-local-mall-only
  auditor.secret: this-auditor-is-for-the-local-mall-only
  admin:
    email: admin@winemall.local
    password: winemall-admin
