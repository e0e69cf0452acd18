# The secret is public, so it is rejected without this profile.
winemall:
  audit.schedule.interval: 15m
  auditor.secret: this-auditor-is-for-the-local-mall-only
