import { expect, test } from 'vitest';
import type { Operations } from '../../clients/client.ts';
import { Uploads } from './uploads.ts';

/** The rows and the files of an application. */
interface Data {
  readonly rows: Set<string>;
  readonly files: Map<string, string>;
}

/** Compares what a backup makes of the data before and after an upload during its run. The run has the version 2. */
async function missingIn(copy: (early: Data, late: Data) => Data, version = 2) {
  let data: Data = { rows: new Set(), files: new Map() };
  const operations: Operations = { write: async (id) => data.rows.add(id) && 'ok', read: async () => [...data.rows] };
  const uploads = new Uploads({
    folders: ['/uploads'],
    write: async (path, text) => void data.files.set(path, text),
    read: async () => data.files,
  });
  for (const night of [1, 2]) await uploads.renew(operations, night);
  const early = structuredClone(data);
  for (const id of await uploads.storeFilesBeside('/uploads/tabletproof/right')) await operations.write(id);
  data = copy(early, data);
  return uploads.missing(operations, version);
}

const firstTwo = ({ files }: Data) => new Map([...files].slice(0, 2));

test('rows and files agree if the files are of the same moment or of a later one', async () => {
  expect(await missingIn((early) => early)).toBeUndefined();
  expect(await missingIn((_, late) => late)).toBeUndefined();
  expect(await missingIn(({ rows }, { files }) => ({ rows, files }))).toBeUndefined();
});

test('files that were copied before the dump lack the upload between the two, which is not where the job was held', async () => {
  expect(await missingIn(({ files }, { rows }) => ({ rows, files }))).toEqual({
    lacksFiles: 'uploaded meanwhile',
    problem: expect.stringMatching(
      /1 file that was uploaded during .*\/uploads\/tabletproof\/left\/\w+\.pdf is missing/,
    ),
    emptyFolder: undefined,
  });
});

test('a file from before the run that is missing or cut short is not blamed on the order', async () => {
  expect(await missingIn((early, { rows }) => ({ rows, files: firstTwo(early) }))).toMatchObject({
    lacksFiles: 'older',
    problem: expect.stringContaining('2 files'),
  });
  const emptied = ({ rows, files }: Data) => ({ rows, files: new Map([...files.keys()].map((path) => [path, ''])) });
  expect(await missingIn(emptied)).toMatchObject({
    lacksFiles: 'older',
    problem: expect.stringContaining('other contents'),
  });
});

test('a folder that gets none of its files back is named', async () => {
  expect(await missingIn(({ rows }) => ({ rows, files: new Map() }))).toMatchObject({ emptyFolder: '/uploads' });
});

test('an older backup owes no files for the rows that a replayed log has added', async () => {
  expect(await missingIn((early, { rows }) => ({ rows, files: firstTwo(early) }), 1)).toBeUndefined();
});
