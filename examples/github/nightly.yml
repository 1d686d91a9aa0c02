# For .github/workflows/ of a fork of StarRocks: searches for bugs that your last release does not have. docs/nightly.md explains it.
name: tabletproof nightly
on:
  schedule:
    - cron: '17 2 * * *'
permissions:
  contents: read
concurrency: tabletproof-nightly
env:
  RELEASE: YOUR-LAST-RELEASE

jobs:
  certify:
    # Two images and two builds may need more disk than GitHub's standard runner has.
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with: { path: target, persist-credentials: false }
      - uses: actions/checkout@v5
        with: { path: release, ref: '${{ env.RELEASE }}', persist-credentials: false }
      - name: Build both frontends
        run: |
          # A tree needs the image of its branch: 3.5-latest for branch-3.5 or 3.5.2, and latest for main.
          build() {
            local tree=$1 ref=$2 tag=latest
            if [[ $ref =~ [0-9]+\.[0-9]+ ]]; then tag=${BASH_REMATCH[0]}-latest; fi
            docker run --rm -v "$PWD/$tree:/src" -w /src "starrocks/dev-env-ubuntu:$tag" \
              bash -c 'git config --global --add safe.directory /src && ./build.sh --fe'
          }
          build release "$RELEASE"
          build target "$GITHUB_REF_NAME"
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17 }
      - name: Let the kit confine the frontends
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - uses: actions/cache/restore@v4
        id: old-bugs
        with:
          path: old-bugs
          key: old-bugs-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: old-bugs-
      - uses: YOUR-ORG/tabletproof@main
        with:
          command: certify
          target: target/output/fe
          baseline: release/output/fe
          old-bugs: old-bugs
          parameters: pauses=random
          seed: ${{ github.run_number }}
          time: 2h
      - uses: actions/cache/save@v4
        if: always() && steps.old-bugs.outcome == 'success'
        with:
          path: old-bugs
          key: ${{ steps.old-bugs.outputs.cache-primary-key }}
