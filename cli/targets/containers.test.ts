import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { filledIn } from '../../extensions/cluster/containers/definition.ts';
import { readClusterDefinition } from '../../extensions/cluster/containers/file.ts';
import { starrocks, starrocksSharedData, tagOfVersion } from '../../extensions/cluster/containers/starrocks.ts';
import { exits } from '../exits.ts';
import { run } from '../program.ts';

const keys = { accessKey: 'key', secretKey: 'secret' };

describe('a definition of containers', () => {
  test.each([
    ['starrocks', starrocks],
    ['starrocks-shared-data', starrocksSharedData],
  ])('that is built in can be read from its example: %s', (name, definition) => {
    expect(readClusterDefinition(`docs/examples/containers/${name}.yaml`)).toEqual(definition);
  });

  test.each([
    ['3.4', '3.4-latest'],
    ['3.4.2', '3.4.2'],
    ['latest', 'latest'],
  ])('of version %s has images tagged %s', (version, tag) => {
    const { frontend, backends } = filledIn(starrocks, { version: tagOfVersion(version) });
    expect([frontend.image, backends?.image]).toEqual([`starrocks/fe-ubuntu:${tag}`, `starrocks/be-ubuntu:${tag}`]);
  });

  test('gets the keys of its store wherever it asks for them', () => {
    const store = { image: 's3', port: 9000, bucket: 'b-1', environment: { KEYS: '{accessKey}:{secretKey}' } };
    const frontend = { image: 'fe', queryPort: 9030, command: ['--key={secretKey}', '{other}'] };
    const filled = filledIn({ ...starrocks, frontend, store }, keys);
    expect(filled.store?.environment).toEqual({ KEYS: 'key:secret' });
    expect(filled.frontend.command).toEqual(['--key=secret', '{other}']);
  });
});

describe('a target in containers that cannot be', () => {
  const folder = tempFolder();

  const image = 'image: a';
  test.each([
    ['starrocks', '', exits.usage, 'containers:starrocks@3.4'],
    ['starrock@3.4', '', exits.usage, 'did you mean starrocks?'],
    ['./docs@3.5', '', exits.noInput, 'it has no fe/bin/start_fe.sh; name the folder that build.sh'],
    [
      'm.yaml',
      `frontend: {${image}, queryPort: 1, mounts: {/a: gone}}`,
      exits.noInput,
      'm.yaml mounts it, but it is not there',
    ],
    ['none.yaml', '', exits.noInput, 'there is no such file'],
    ['a.yaml', `{frontend: {${image}, queryPort: 1, port: 1}, backends: {}}`, exits.data, ':1:37: "port" is unknown'],
    ['b.yaml', `backends: {${image}, count: 3, heartbeatPort: 1}`, exits.data, '"frontend" is missing'],
    ['c.yaml', 'frontend: [', exits.data, 'c.yaml:1:12: '],
    [
      'd.yaml',
      `{frontend: {image: 'a:{version}', queryPort: 1}, backends: {${image}, count: 3, heartbeatPort: 2}}`,
      exits.usage,
      'add it after an @',
    ],
  ])('%s %s', async (name, text, code, message) => {
    const path = text === '' ? name : join(folder, name);
    if (text !== '') writeFileSync(path, text);
    let said = '';
    const stderr = { write: (more: string) => (said += more) };
    const target = ['--target', `containers:${path}`, '--out', join(folder, 'report')];
    expect([await run(['certify', ...target], { stdout: stderr, stderr, env: {} }), said]).toEqual([
      code,
      expect.stringContaining(message),
    ]);
  });
});
