name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  # The jobs follow from .ci/run, so a new stage needs no change here.
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v6
      - id: list
        run: |
          jobs=$(.ci/run --jobs)
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }} ${{ matrix.shard }}
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.plan.outputs.jobs) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    # The stages install Debian's packages, and make namespaces and mounts.
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Ubuntu 24.04 restricts the user namespaces of ordinary users. Some stages make them as nobody.
      - run: sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run dependencies build "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
          TABLETPROOF_CI_SHARD: ${{ matrix.shard }}

  # One check with a fixed name, which a branch protection rule can require.
  stages:
    needs: stage
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.stage.result }}
