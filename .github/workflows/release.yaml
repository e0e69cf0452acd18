name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  # A release has to pass the same tests as main.
  ci:
    uses: ./.github/workflows/ci.yaml

  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: The tag names the version of the sources
        run: test "$GITHUB_REF_NAME" = "v$(tools/version)"

  # ghcr.io/<owner>/<module>:2.1.0-amd64 and -arm64 of the tag v2.1.0, with signed statements of what each was built from
  # and what its jar is made of: gh attestation verify oci://<image> --owner <owner>
  # Each image is built on its own processor, because its start cache is recorded by running it.
  publish:
    needs: [ci, version]
    runs-on: ${{ matrix.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    strategy:
      matrix:
        architecture: [amd64, arm64]
        # The images of deploy/images/build.
        module: &modules
          - user-service
          - product-service
          - order-service
          - coupon-service
          - order-orchestrator
          - notification-service
          - gateway
          - all-in-one
          - simulators
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - id: image
        run: |
          digest() { docker image inspect --format '{{index .RepoDigests 0}}' "$1" | cut -d @ -f 2; }
          base=$(sed -n 's/^ARG BASE_IMAGE=//p' deploy/images/Dockerfile)
          docker pull --quiet "$base"
          WINEMALL_BASE_IMAGE=$base@$(digest "$base")
          WINEMALL_REPOSITORY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          WINEMALL_SOURCE=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          WINEMALL_TAG=${GITHUB_REF_NAME#v}
          export WINEMALL_BASE_IMAGE WINEMALL_REPOSITORY WINEMALL_SOURCE WINEMALL_TAG
          deploy/images/build "$MODULE"
          image=$WINEMALL_REPOSITORY/$MODULE
          docker tag "$image:$WINEMALL_TAG" "$image:$WINEMALL_TAG-$ARCHITECTURE"
          docker push --quiet "$image:$WINEMALL_TAG-$ARCHITECTURE"
          echo "name=$image" >>"$GITHUB_OUTPUT"
          echo "digest=$(digest "$image:$WINEMALL_TAG")" >>"$GITHUB_OUTPUT"
        shell: bash
        env:
          ARCHITECTURE: ${{ matrix.architecture }}
          MODULE: ${{ matrix.module }}
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.image.outputs.name }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
          create-storage-record: false
      # Not with sbom-path, which requires a serial number: then no two builds would be the same.
      - if: matrix.module != 'simulators'
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.image.outputs.name }}
          subject-digest: ${{ steps.image.outputs.digest }}
          predicate-type: https://cyclonedx.org/bom
          predicate-path: ${{ matrix.module == 'all-in-one' && 'deploy/all-in-one' || matrix.module }}/target/classes/META-INF/sbom/application.cdx.json
          push-to-registry: true
          create-storage-record: false

  # Joins the two images of each module under the tag 2.1.0, from which Docker and Kubernetes pull the one that fits.
  index:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    strategy:
      matrix:
        module: *modules
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - id: index
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/$MODULE
          tagged=$image:${GITHUB_REF_NAME#v}
          docker buildx imagetools create --tag "$tagged" "$tagged-amd64" "$tagged-arm64"
          digest=$(docker buildx imagetools inspect --format '{{json .Manifest}}' "$tagged" | jq --raw-output .digest)
          echo "name=$image" >>"$GITHUB_OUTPUT"
          echo "digest=$digest" >>"$GITHUB_OUTPUT"
        shell: bash
        env:
          MODULE: ${{ matrix.module }}
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.index.outputs.name }}
          subject-digest: ${{ steps.index.outputs.digest }}
          push-to-registry: true
          create-storage-record: false

  # Publishes oci://ghcr.io/<owner>/charts/winemall in the same version, once all its images exist.
  chart:
    needs: index
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: chart
        run: |
          . .ci/programs.sh
          need helm
          repository=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          version=${GITHUB_REF_NAME#v}
          # The chart of a fork installs the images of that fork.
          sed -i "s|^  repository: .*|  repository: $repository|" deploy/k8s/chart/values.yaml
          runbook=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/operations/runbook.md
          sed -i "s|^  runbookUrl: .*|  runbookUrl: $runbook|" deploy/k8s/chart/values.yaml
          helm package deploy/k8s/chart
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm push "winemall-$version.tgz" "oci://$repository/charts" 2>&1 | tee pushed
          echo "name=$repository/charts/winemall" >>"$GITHUB_OUTPUT"
          echo "digest=$(sed -n 's/^Digest: //p' pushed)" >>"$GITHUB_OUTPUT"
        shell: bash
        env:
          TOKEN: ${{ github.token }}
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.chart.outputs.name }}
          subject-digest: ${{ steps.chart.outputs.digest }}
          create-storage-record: false

  # Publishes the release with its downloads, once everything that they name exists. To check a download:
  # sha256sum --check --ignore-missing SHA256SUMS, or gh attestation verify <file> --owner <owner>
  downloads:
    needs: chart
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: mvn --batch-mode --no-transfer-progress -Parchive -Dmaven.test.skip=true package
      - run: |
          # The bundle of a fork installs the images of that fork.
          bundle=$(WINEMALL_REPOSITORY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,} deploy/compose/make-bundle)
          mkdir target/downloads
          cp "$bundle" "deploy/archive/target/winemall-${GITHUB_REF_NAME#v}.tar.gz" target/downloads
          cd target/downloads
          sha256sum -- *.tar.gz >SHA256SUMS
        shell: bash
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: target/downloads/*.tar.gz
      - run: |
          version=${GITHUB_REF_NAME#v}
          source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME
          gh release create "$GITHUB_REF_NAME" target/downloads/* --verify-tag --title "WineMall $version" --notes-file - <<END
          - \`winemall-$version.tar.gz\` runs the [local mall]($source/docs/getting-started/local-mall.md), to try the shop with only a JDK 25.
          - \`winemall-compose-$version.tar.gz\` [installs a shop on a server]($source/docs/operations/installation.md).

          Read the [changelog]($source/CHANGELOG.md) before you upgrade.
          END
        shell: bash
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
