import { expect, test } from 'vitest';
import { memberOf } from '../../clients/answers.ts';
import { mongodb } from '../../clients/mongodb.ts';
import { Structure } from './structure.ts';

/** What MongoDB lists of an index. */
interface Index {
  readonly name: string;
  readonly unique?: boolean;
}

/** What the kit says of a MongoDB whose restore has made this of the indexes. Without a list, the collection is gone. */
async function differencesAfter(restore: (indexes: readonly Index[]) => readonly Index[] | undefined) {
  let indexes: readonly Index[] | undefined = [{ name: '_id_' }];
  const structure = new Structure(mongodb.name, {
    query: async () => [],
    async command(command) {
      if (indexes === undefined) throw Object.assign(new Error('ns does not exist'), { codeName: 'NamespaceNotFound' });
      const created = memberOf(command, 'indexes');
      if (Array.isArray(created)) indexes = [...indexes, ...created];
      return { cursor: { firstBatch: indexes } };
    },
  });
  await structure.create();
  indexes = restore(indexes);
  return (await structure.differences()).join('; ');
}

test('a MongoDB that is restored with its indexes lacks nothing', async () => {
  expect(await differencesAfter((indexes) => indexes)).toBe('');
});

test.each<[string, Parameters<typeof differencesAfter>[0], RegExp]>([
  [
    'only its documents',
    (indexes) => indexes.slice(0, 1),
    /unique key by_code .* is missing.*index by_note .* is missing/,
  ],
  [
    'indexes that allow duplicates',
    (indexes) => indexes.map(({ name }) => ({ name })),
    /^the unique key by_code [^;]*$/,
  ],
  ['no collection', () => undefined, /by_code .* is missing/],
])('a MongoDB that is restored with %s is caught', async (_, restore, expected) => {
  expect(await differencesAfter(restore)).toMatch(expected);
});
