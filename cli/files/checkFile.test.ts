import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { checkFile } from './checkFile.ts';

const folder = tempFolder();

/** What the file is, or each flaw with its line. */
async function told(name: string, text: string): Promise<string> {
  writeFileSync(join(folder, name), text);
  const stream = { write: () => true };
  const checked = await checkFile(
    join(folder, name),
    {},
    { stdout: stream, stderr: stream, env: {}, exitWith: () => {} },
  );
  return 'kind' in checked ? checked.kind : checked.flaws.map(({ line, found }) => `${line}: ${found}`).join('\n');
}

const indented = (text: string, by: number): string => text.replace(/^(?=.)/gm, ' '.repeat(by));
const file = (port: number): string => `frontends:\n  - host: fe2\n    edit_log_port: ${port}\n`;
const values = (text: string): string =>
  `starrocks:\n  base: &base {a: 1}\n  configMaps:\n    - name: restore\n      data:\n        cluster_snapshot.yaml: |\n${indented(text, 10)}`;
const configMap = (text: string): string => `kind: ConfigMap\ndata:\n  cluster_snapshot.yaml: |-\n${indented(text, 4)}`;
const cluster = 'apiVersion: starrocks.com/v1\nkind: StarRocksCluster\nspec:\n  disasterRecovery: {generation: 1}\n';

test.each<[string, (text: string) => string, string]>([
  ['values.yaml', values, '9: '],
  ['values.yaml.gotmpl', values, '9: '],
  ['resources.yaml', (text) => `${cluster}---\n${configMap(file(9010))}---\n${configMap(text)}`, '18: '],
  ['list.yaml', (text) => `kind: List\nitems:\n  -\n${indented(configMap(text), 4)}`, '9: '],
  ['argo.yaml', (text) => `kind: Application\nspec:\n  helm:\n    values: |\n${indented(values(text), 6)}`, '13: '],
  [
    'secret.yaml',
    (text) => `kind: Secret\ndata:\n  cluster_snapshot.yaml: ${btoa(text)}\n`,
    '3: in line 3 of this text: ',
  ],
  [
    'kubectl.json',
    (text) => JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', data: { 'cluster_snapshot.yaml': text } }, null, 2),
    '5: in line 3 of this text: ',
  ],
])('the restore file in %s is checked, with the line of the outer file', async (name, around, place) => {
  expect(await told(name, around(file(9010)))).toBe('cluster snapshot file');
  expect(await told(name, around(file(70_000)))).toBe(`${place}edit_log_port is 70000`);
});

test('an outer file that holds no text of a restore file, or is no YAML, says so', async () => {
  expect(await told('cluster.yaml', cluster)).toBe('4: no cluster_snapshot.yaml stands in this file');
  expect(await told('values.yaml', values(file(9010)).replace(': |', ':'))).toBe('6: the file is no text here');
  expect(await told('values.yaml', `${values(file(9010))}  image: [a\n`)).toMatch(/^1\d: /);
});

const withValue = (value: string): string =>
  `storage_volumes: # <optional>\n  - name: v\n    type: S3\n    location: s3://lake/data\n    properties:\n      - key: k\n        value: ${value}\n`;

test.each([
  '<region>',
  's3://<your bucket>/data',
  's3://lake/{service_id}/meta',
  '{{ .Values.key }}',
  '"{{ key | quote }}"',
  `\${SECRET}`,
  '$SECRET_KEY',
  'xxxxxxxxxx',
  'yyyyyyyyyy',
  'xxx.xx.xx.x1',
  '10.0.x.x',
  's3://xxx/data',
  'CHANGE_ME',
  'YOUR_SECRET_ACCESS_KEY',
  '"******"',
  '<no value>',
])('%s is left over from a template', async (value) => {
  const said = await told('values.yaml', values(withValue(value)));
  expect(said).toMatch(/^13: [^\n]* is left over from a template$/);
  expect(said).not.toContain(value);
});

test.each([
  'aB3$XY9/k+Q',
  'p<4>w',
  'maxxxa',
  'hdfs/_HOST@EXAMPLE.COM',
  'https://s3.eu-west-1.amazonaws.com',
  'yourkit',
])('%s is a value', async (value) =>
  expect(await told('restore.yaml', withValue(value))).toBe('cluster snapshot file'),
);

test.each<[string, string, RegExp]>([
  ['tabletproof.config.yaml', 'profile: documented-4.0\nruns: 5\n', /^configuration$/],
  ['tabletproof.config.json', '{\n"runs": 5,\n"suits": []\n}', /^3: unknown option \(did you mean suite/],
  ['nightly.yaml', 'target: memry\nruns: many\n', /^1: unknown target 'memry'.*\n2: /],
  ['tabletproof.config.mjs', 'export default { target: "memory" };', /^configuration$/],
  ['tabletproof.config.ts', 'const runs: number = 5;\nexport default {\n  runs,\n  sed: 1,\n};', /^4: unknown option/],
  ['broken.config.js', 'export default {', /^1: .*cannot be loaded/],
  ['deploy.mjs', 'throw new Error("run");', /^1: this script is not run$/],
])('the configuration %s', { tags: 'long' }, async (name, text, expected) => {
  expect(await told(name, text)).toMatch(expected);
});
