import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { projectIn } from './project.ts';

/**
 * Programs that were written against an earlier version compile with today's package and run as they did. What fails here has broken
 * programs of users: mend the package, not the program.
 */

const folder = tempFolder();

test('programs that use every export of version 1 compile and run', { tags: 'long' }, async () => {
  const { node, compile } = projectIn(folder);
  expect(await compile('1/program.mts', '1/conformance.mts')).toEqual({ status: 0, said: '' });
  const fixture = join(folder, '1', 'cases', 'slot-kept-on-timeout.json');
  expect(await node('1/program.mjs', fixture, folder)).toEqual({ status: 0, said: 'everything works as it did\n' });
});
