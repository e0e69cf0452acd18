name: nightly

on:
  schedule:
    - cron: "17 18 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Each part gets a machine of its own. The workflow "ci" runs the parts "compatibility" and "operators".
  full:
    strategy:
      fail-fast: false
      matrix:
        part:
          - services
          - mall
          - kills -Dmall.rate=100
          - kills -Dmall.rate=100 -Dmall.instances=2
          - load
          - replicas
          - update
          - formats
          - growth
          - simulations
          - mutations
          - invoices
          - ses
          - commands
          - containers
          - dependencies
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The parts "update", "formats" and "containers" build earlier releases from the history.
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - run: .ci/full --exhaustive ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-${{ strategy.job-index }}
          path: target/full/
          retention-days: 7

  # The runner has kind, and the memory that an upgrade of the trial requests.
  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      WINEMALL_REPOSITORY: localhost/winemall
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      - run: kind create cluster --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
      - name: Build the images of both versions, and load them into the node
        shell: bash
        run: |
          modules=$(grep '^[a-z]' deploy/order-of-updates.txt; echo simulators)
          testing/release/build-previous
          WINEMALL_JARS=built xargs target/previous-release/deploy/images/build <<<"$modules"
          xargs deploy/images/build <<<"$modules"
          docker images --format '{{.Repository}}:{{.Tag}}' "$WINEMALL_REPOSITORY/*" | xargs kind load docker-image
      - run: .ci/full cluster -Dwinemall.kubeconfig="$RUNNER_TEMP/kubeconfig"
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-cluster
          path: target/full/
          retention-days: 7
