# For .github/workflows/ of a fork of StarRocks: compares each pull request with its base. docs/starrocksManual/frontend.md explains it.
name: tabletproof
on:
  pull_request:
    paths: ['fe/**', 'gensrc/**']
permissions:
  contents: read

jobs:
  compare:
    # The image and two builds may need more disk than GitHub's standard runner has.
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with: { path: target, fetch-depth: 2, persist-credentials: false }
      - name: Check out the first parent of the merge
        run: cp -a target base && git -C base checkout --detach HEAD^1
      - name: Build both frontends
        run: |
          # A tree needs the image of its branch: 3.5-latest for branch-3.5 or 3.5.2, and latest for main.
          build() {
            local tree=$1 ref=$2 tag=latest
            if [[ $ref =~ [0-9]+\.[0-9]+ ]]; then tag=${BASH_REMATCH[0]}-latest; fi
            docker run --rm -v "$PWD/$tree:/src" -w /src "starrocks/dev-env-ubuntu:$tag" \
              bash -c 'git config --global --add safe.directory /src && ./build.sh --fe'
          }
          build base "$GITHUB_BASE_REF"
          build target "$GITHUB_BASE_REF"
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 17 }
      - name: Let the kit confine the frontends
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - uses: YOUR-ORG/tabletproof@main
        with:
          base: base/output/fe
          target: target/output/fe
