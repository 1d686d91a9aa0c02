import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { clusterOf } from '../compose/testing/projects.ts';
import { isMergeable, type Proposal, saferFile } from './saferFile.ts';

const SYNCS: Proposal = { title: 'syncs', against: [], options: new Map([['a', { appendfsync: 'always' }]]) };
const RESOLVED = '--maxmemory 64mb --user app on >from-outside';

/** A server that takes its options from a variable, which Compose has resolved. */
function siteWith(written: string) {
  const a = { image: 'redis/redis-stack-server', environment: { REDIS_ARGS: RESOLVED } };
  const cluster = clusterOf({ a }, { client: 'redis' });
  writeFileSync(cluster.files.paths[0] ?? '', `services:\n  a:\n    ${written}\n`);
  return { cluster, starts: new Map([['a', { written: {}, entrypoint: [], command: [], passwords: [] }]]) };
}

const VARIABLES = `--maxmemory $\{MEMORY:-64mb} --user app on >$\{APP_PASSWORD}`;

test.each([
  `environment: { REDIS_ARGS: "${VARIABLES}" }`,
  `environment: ["REDIS_ARGS=${VARIABLES}"]`,
  `<<: { environment: { REDIS_ARGS: "${VARIABLES}" } }`,
])('variables stay as they are written in %s', (written) => {
  expect(parse(saferFile(siteWith(written), [SYNCS]))).toEqual({
    services: { a: { environment: { REDIS_ARGS: `${VARIABLES} --appendfsync always` } } },
  });
});

test.each([
  'env_file: .env',
  'environment: [REDIS_ARGS]',
  'environment: { REDIS_ARGS: }',
  `environment: { REDIS_ARGS: "${RESOLVED}" }`,
])('neither a value from outside nor a password is copied from %s', (written) => {
  expect(isMergeable(siteWith(written), SYNCS)).toBe(false);
});
