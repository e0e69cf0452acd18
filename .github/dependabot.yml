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
      frontend-libraries:
        patterns:
          - "org.webjars.npm:*"
      maven:
        patterns:
          - "*"
        exclude-patterns:
          - "org.springframework*"
          - "org.springdoc:*"
          - "org.webjars.npm:*"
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
    # These must match their WebJars, which are published later, so the Maven group "frontend-libraries" proposes them.
    # Unlike a plain name, a list of update types leaves security updates on.
    ignore:
      - dependency-name: luxon
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: marked
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
      - dependency-name: uplot
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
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
