import { expect, test } from 'vitest';
import { recordingOf } from '../testing/recordings.ts';
import { formOfPath, withPatterns } from './patterns.ts';

const random = ['qbyh', 'x3_k', 'mmtz', 'a9ru', 'ko0w', 'zzyl', 'p_hs', 'gnv7', 'ut2o', 'hjiq', 'rw_n', 'lsxg'];

test.each<[string, string[], string[]]>([
  ['random names', random.map((part) => `tmp${part}.db`), ['tmp*.db']],
  ['random names without a prefix', random, ['*']],
  ['a fixed name of their length', ['CURRENT', ...random.map((part) => `tmp${part}`)], ['CURRENT', 'tmp*']],
  ['numbered files among them', ['001.log', '002.log', ...random.map((part) => `${part}.tm`)], ['#.log', '*.tm']],
  ['a few names of one length', ['lock', 'logs', 'list'], ['lock', 'logs', 'list']],
])('the forms of %s', (_, names, forms) => {
  const { operations } = recordingOf(...names.flatMap((name) => [`create ${name}`, `write ${name} 0 a`]));
  expect([...new Set(withPatterns(operations).map(formOfPath))]).toEqual(forms);
});
