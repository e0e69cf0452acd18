# Settings for recording a start cache. The service creates its beans without a database or a broker, and ends before it
# starts. The secrets are the local mall's.
spring:
  profiles.active: local
  flyway.enabled: false
winemall.messaging.create-topics: false
