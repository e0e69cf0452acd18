name: nightly

on:
  schedule:
    - cron: "17 18 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Kills each part alone and replaces each service under load, with one and with two instances of each service.
  kills-and-rolls:
    strategy:
      fail-fast: false
      matrix:
        instances: [1, 2]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: >-
          mvn --batch-mode --no-transfer-progress -pl deploy/local -am verify
          -Dit='KillIT,RollIT,RushKillIT,AllInOneKillIT' -Dmall.all=true
          -Dmall.rate=100 -Dmall.instances=${{ matrix.instances }}

  # More seeds than each change gets, and bugs planted in the rules.
  simulation-and-mutations:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: >-
          mvn --batch-mode --no-transfer-progress -pl simulation -am test
          -Dtest=PlaceOrderSimulation -Dwinemall.simulation.seeds=200000
      - run: >-
          mvn --batch-mode --no-transfer-progress -pl simulation -am test
          -Dtest=HistorySimulation -Dwinemall.simulation.seeds=20000
      - run: >-
          mvn --batch-mode --no-transfer-progress -pl product-service -am test
          -Dtest='*Simulation' -Dwinemall.simulation.seeds=20000
      - run: mvn --batch-mode --no-transfer-progress -pl simulation -am test-compile -Pmutations

  # All tests tagged "nightly" or "timing", some with programs that a merchant brings.
  nightly-tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Install the proxies, PgBouncer, and PostgreSQL's programs in the server's version
        run: |
          sudo /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
          sudo apt-get install -y nginx caddy haproxy pgbouncer postgresql-client-18
          echo /usr/lib/postgresql/18/bin >>"$GITHUB_PATH"
      - run: mvn --batch-mode --no-transfer-progress --fail-at-end -T 1 -Pnightly verify
