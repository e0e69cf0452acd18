# docs/how-to/maintain-the-project.md says which pull requests need a change by hand.
# The cooldown leaves time for a broken or compromised release to be withdrawn. It does not delay security updates.
version: 2

updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      # A Spring Cloud release train supports specific Spring Boot versions.
      spring:
        patterns:
          - "org.springframework*"
          - "org.springdoc:*"
      maven:
        patterns:
          - "*"
        exclude-patterns:
          - "org.springframework*"
          - "org.springdoc:*"
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories:
      - /frontend
      - /docs
      - /.ci/descriptions
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      npm:
        patterns:
          - "*"
        update-types: [minor, patch]

  # Dependabot cannot read the Dockerfile's base image, which is an ARG, or the chart's "trialImages".
  - package-ecosystem: docker-compose
    directory: /deploy/compose
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      images:
        patterns:
          - "*"
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories:
      - /
      - /.github/actions/toolchain
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns:
          - "*"
