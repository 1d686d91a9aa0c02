import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

interface Workflow {
  readonly jobs: Record<string, { readonly steps: readonly { readonly run?: string }[] }>;
}

test.each([
  ['nightly', { RELEASE: '3.5.2', GITHUB_REF_NAME: 'main' }, ['release 3.5-latest', 'target latest']],
  ['pull-request', { GITHUB_BASE_REF: 'branch-4.1' }, ['base 4.1-latest', 'target 4.1-latest']],
  ['pull-request', { GITHUB_BASE_REF: 'main' }, ['base latest', 'target latest']],
])('%s.yml builds each tree in the image of its branch: %j', (name, refs, builds) => {
  const { jobs }: Workflow = parse(readFileSync(new URL(`../../examples/github/${name}.yml`, import.meta.url), 'utf8'));
  const step = Object.values(jobs)
    .flatMap(({ steps }) => steps)
    .find(({ run }) => run?.includes('docker run'));
  const calls = execFileSync('bash', ['-ec', `docker() { echo "$@"; }\n${step?.run}`], {
    env: { ...process.env, ...refs },
    encoding: 'utf8',
  });
  expect([...calls.matchAll(/(\w+):\/src .*dev-env-ubuntu:(\S+)/g)].map(([, tree, tag]) => `${tree} ${tag}`)).toEqual(
    builds,
  );
});
