name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Compiles, checks and tests everything, including the Helm chart.
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
          retention-days: 7

  # The README's first command, on the other systems that it names.
  local-mall:
    strategy:
      fail-fast: false
      matrix:
        system:
          - macos-15
          - ubuntu-24.04-arm
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: ./mall up
      - run: ./mall demo
      - run: ./mall down
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: logs-on-${{ matrix.system }}
          path: .winemall/logs/
          include-hidden-files: true
          retention-days: 7

  # Compares the API, messages, settings and migrations with the previous release, which it reads from the history.
  compatibility:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - run: .ci/full compatibility

  # Looks up the dependencies in the OSV database of vulnerabilities, and checks the manifests against the operators'
  # definitions. A release waits for this, too.
  dependencies-and-operators:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: .ci/full dependencies operators

  # Runs the tests of the services and their libraries on Testcontainers, with the versions of PostgreSQL, Kafka and
  # Valkey that the manifests name. ContainerImagesTest fails if the versions differ.
  containers:
    strategy:
      fail-fast: false
      matrix:
        # Compose and the chart's trial run the first version, and the example for Strimzi runs the second.
        kafka:
          - apache/kafka:4.4.0
          - apache/kafka:4.3.0
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      # Without a Docker engine the tests would be skipped, and the job would pass without having tested anything.
      - run: docker info
      - run: >-
          mvn --batch-mode --no-transfer-progress --fail-at-end -T 1 -Pcontainers,slow
          -Dwinemall.test.image.apache.kafka=${{ matrix.kafka }}
          -Dfailsafe.rerunFailingTestsCount=1
          -pl user-service,product-service,order-service,coupon-service,order-orchestrator,notification-service,gateway
          -am verify
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: test-reports-on-containers-${{ strategy.job-index }}
          path: "**/target/failsafe-reports/"
          retention-days: 7

  # Builds the images and tests the mall in containers.
  images:
    strategy:
      fail-fast: false
      matrix:
        system:
          - ubuntu-24.04
          - ubuntu-24.04-arm
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: deploy/images/build
      - run: docker pull --quiet postgres:18.6 && docker pull --quiet apache/kafka:4.4.0 && docker pull --quiet valkey/valkey:9.1.2
      - run: mvn --batch-mode --no-transfer-progress -Pcontainers -pl testing/whole-shop -am verify -Dit=ComposeIT
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: bills-of-materials-${{ matrix.system }}
          path: "*/target/classes/META-INF/sbom/application.cdx.json"
          if-no-files-found: error
