/** The proposal for a real compose file. It needs the engine of `tools/compose/withEngine.sh`, with its stand-in for Valkey. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { tabletproof } from '../../../cli/testing/judging.ts';

const PASSWORD = 'literal-password';

const FILE = `
services:
  db:
    image: valkey/valkey:9
    command: valkey-server --requirepass ${PASSWORD} --save ''
    volumes: [/data]
    restart: always
x-tabletproof: { client: redis, nodes: [db], settleMs: 5000 }`;

test.runIf(process.env.TABLETPROOF_TEST_ENGINE)(
  'a tried change ends the loss in a fresh run',
  { timeout: 600_000 },
  async () => {
    const folder = tempFolder();
    const file = join(folder, 'compose.yaml');
    const safer = join(folder, 'report', 'safer.yaml');
    writeFileSync(file, FILE);
    const options = ['--scenario', 'all nodes crash under load', '--out', join(folder, 'report')];
    const certify = (target: string) => tabletproof(['certify', '--target', `system:${target}`, ...options]);

    const { code, out } = await certify(file);
    expect([code, out]).toEqual([1, expect.stringContaining('Tried: set appendonly yes, appendfsync always on db')]);
    expect(out).toMatch(/^as it is .* ms /m);
    const text = readFileSync(safer, 'utf8');
    expect(text).not.toContain(PASSWORD);

    const again = await certify(`${file},${safer}`);
    expect([again.code, again.out]).toEqual([0, expect.not.stringContaining('What to change')]);
    expect([readFileSync(file, 'utf8'), readFileSync(safer, 'utf8')]).toEqual([FILE, text]);
  },
);

const FILE_WITH_SCRIPT = `
services:
  db:
    image: valkey/valkey:9
    command: sh /start.sh
    configs: [{ source: start, target: /start.sh }]
    volumes: [/data]
configs:
  start: { content: "exec valkey-server --protected-mode no --save ''" }
x-tabletproof: { client: redis, nodes: [db], settleMs: 5000 }`;

test.runIf(process.env.TABLETPROOF_TEST_ENGINE)(
  'the report says which change the file to merge lacks',
  { timeout: 600_000 },
  async () => {
    const folder = tempFolder();
    const file = join(folder, 'compose.yaml');
    writeFileSync(file, FILE_WITH_SCRIPT);
    const options = ['--scenario', 'all nodes crash under load', '--bail', '--out', join(folder, 'report')];

    const { code, out } = await tabletproof(['certify', '--target', `system:${file}`, ...options]);
    expect([code, out.replace(/\s+/g, ' ')]).toEqual([
      1,
      expect.stringContaining('safer.yaml lacks appendonly yes, appendfsync always, so make that change by hand.'),
    ]);
    expect(readFileSync(join(folder, 'report', 'safer.yaml'), 'utf8')).not.toContain('appendonly');
  },
);
