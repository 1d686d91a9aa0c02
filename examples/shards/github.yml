# Eight machines share one campaign; the job `verdict` is the one to require.
name: conformance
on: [push]
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - run: npx tabletproof certify --target stdio:./build/my-scheduler --runs 8000 --shard ${{ matrix.shard }}/8
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: shard-${{ matrix.shard }}
          path: tabletproof-report/shard.json
  verdict:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { pattern: shard-*, path: shards }
      - run: npx tabletproof merge shards
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with: { name: tabletproof-report, path: tabletproof-report }
