import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Behaviour } from '../../../adapters/memory.ts';
import { withSnapshotFault } from '../../../adapters/mutants/mutant.ts';
import type { CampaignResult } from '../../../engine/index.ts';
import { profiles } from '../../../model/profile.ts';
import { type Exchange, encodings, layouts, printed, transports, typings } from './testing/printing.ts';
import { exchangesWith, failuresOf, judged } from './testing/sessions.ts';

/** The views of the reference, printed in every shape that the reader knows. */

const documented = profiles['documented-3.4'];

function nameIn<T extends object>(record: T): fc.Arbitrary<keyof T & string> {
  return fc.constantFrom(...Object.keys(record).filter((name): name is keyof T & string => name in record));
}

const shape = fc.record({
  typing: nameIn(typings),
  layout: nameIn(layouts),
  transport: nameIn(transports),
  encoding: nameIn(encodings),
});
type Shape = typeof shape extends fc.Arbitrary<infer T> ? T : never;

const clean: Shape = { typing: 'mysql', layout: 'table', transport: 'none', encoding: 'UTF-8' };

function pasted(exchanges: readonly Exchange[], as: Shape, damage = (lines: readonly string[]) => lines): Buffer {
  const lines = damage(exchanges.flatMap((exchange) => printed(exchange, as.typing, as.layout)));
  return encodings[as.encoding](`${transports[as.transport](lines).join('\n')}\n`);
}

/** The same session with other cells in one column. */
function withCells(exchanges: readonly Exchange[], column: string, change: (cell: string) => string): Exchange[] {
  return exchanges.map(({ sql, columns, rows }) => {
    const at = columns.indexOf(column);
    return { sql, columns, rows: rows.map((row) => (at < 0 ? row : row.with(at, change(row[at] ?? '')))) };
  });
}

const sound = [1, 22, 60].flatMap((seconds) =>
  [documented, profiles['starrocks-main']].map((profile) => ({
    profile,
    exchanges: exchangesWith(profile, {}, seconds),
  })),
);

const sick = exchangesWith(documented, {}, 22);
const faulty = (fault: Behaviour): readonly Exchange[] => exchangesWith(documented, fault, 22);

const planted: readonly (readonly [expected: string, exchanges: readonly Exchange[]])[] = [
  ['SQL-3: filter ignored', withCells(sick, 'Status', (cell) => (cell === 'DEAD' ? 'VERSION_ERROR' : cell))],
  ['SQL-5: shown as OK', withCells(sick, 'IsBad', () => 'true')],
  ['SQL-7: wrong share', withCells(sick, 'Percent', () => '10.00 %')],
  ['SQL-8: graph of other signs', withCells(sick, 'Graph', () => '==>')],
  ['SQL-9: wrong total', withCells(sick, 'TabletNum', (cell) => `${cell}1`.slice(-1)).map(twice('DbId'))],
  ['SQL-11: wrong number of rows', sick.map(twice('RowCount'))],
  ['SL-2: slots do not add up', withCells(sick, 'AvailSlots', () => '-9')],
  ['SJ-4: no finish time', faulty(withSnapshotFault({ shownFinishedTime: () => null }))],
  [
    'SJ-5: finished before created',
    faulty(withSnapshotFault({ shownFinishedTime: ({ createdMs }) => createdMs - 9_000 })),
  ],
  ['SJ-6: failed without a reason', faulty(withSnapshotFault({ shownError: () => '' }))],
  ['SJ-2: two jobs at once', faulty(withSnapshotFault({ shownState: () => 'SNAPSHOTING' }))],
  ['SN-4: superseded stays finished', faulty(withSnapshotFault({ shownState: () => 'FINISHED' }))],
  ['SN-6: listed though not there', faulty(withSnapshotFault({ listedSnapshots: ({ jobs }) => jobs }))],
  ['SN-7: no journal id', faulty(withSnapshotFault({ shownIds: () => [0, 0] }))],
  ['SN-16: time of the name', faulty(withSnapshotFault({ shownCreatedTime: ({ createdMs }) => createdMs - 7_000 }))],
  ['SN-17: name used twice', withCells(sick, 'snapshot_name', () => 'automated_cluster_snapshot_1704067200000')],
  ['SP-1: wrong path', withCells(sick, 'STORAGE_PATH', (path) => path.replace('/image', ''))],
];

function exercisedIn({ properties }: CampaignResult): string {
  return properties.flatMap(({ id, exercised }) => (exercised > 0 ? `${id} ${exercised}` : [])).join(', ');
}

/** Shows the first row of the views with this column once more. */
function twice(column: string): (exchange: Exchange) => Exchange {
  return (exchange) =>
    exchange.columns.includes(column)
      ? { ...exchange, rows: [...exchange.rows.slice(0, 1), ...exchange.rows] }
      : exchange;
}

test.each(planted)(
  '%s is found in every shape, and nothing else than in the clean one',
  { tags: 'long' },
  async (failure, exchanges) => {
    const expected = failuresOf(await judged(pasted(exchanges, clean)));
    expect(expected).toContain(failure);
    const isSame = async (as: Shape) => {
      expect(failuresOf(await judged(pasted(exchanges, as)))).toEqual(expected);
    };
    await fc.assert(fc.asyncProperty(shape, isSame), { numRuns: 6 });
  },
);

test('of a sound system every shape is read whole, and as much is judged as in the clean one', {
  tags: 'long',
}, async () => {
  const isSame = async ({ profile, exchanges }: (typeof sound)[number], as: Shape) => {
    const [expected, result] = [
      await judged(pasted(exchanges, clean), profile),
      await judged(pasted(exchanges, as), profile),
    ];
    expect(failuresOf(result)).toEqual([]);
    expect(exercisedIn(result)).toEqual(exercisedIn(expected));
    expect(result.session).toMatchObject({ judged: expected.session?.judged, judgedInPart: [] });
  };
  await fc.assert(fc.asyncProperty(fc.constantFrom(...sound), shape, isSame), { numRuns: 300 });
});

/** What is lost of a text: some lines, its end, the right end of its lines, some columns. */
const loss = fc.record({
  lines: fc.array(
    fc.record({ from: fc.nat(), length: fc.integer({ min: 1, max: 3 }), mark: fc.constantFrom([], ['...']) }),
    { maxLength: 4 },
  ),
  width: fc.option(fc.integer({ min: 60, max: 200 })),
  columns: fc.array(fc.nat(24), { maxLength: 6 }),
  end: fc.option(fc.nat()),
});

test('a sound system is not accused, whatever was left out', { tags: 'long' }, async () => {
  const lossy = fc.asyncProperty(
    fc.constantFrom(...sound),
    shape,
    loss,
    async ({ profile, exchanges }, drawn, lost) => {
      // Nobody removes pieces of rows that are wrapped or stand in one line.
      const as = /wrapped|one line/.test(drawn.layout) ? { ...drawn, layout: 'table' as const } : drawn;
      const isKept = (_cell: unknown, nth: number): boolean => !lost.columns.includes(nth) || nth === 1;
      const narrower = exchanges.map(({ sql, columns, rows }) => ({
        sql,
        columns: columns.filter(isKept),
        rows: rows.map((row) => row.filter(isKept)),
      }));
      const damaged = pasted(narrower, as, (all) => {
        const kept = lost.lines.reduce(
          (lines, { from, length, mark }) => lines.toSpliced(from % lines.length, length, ...mark),
          all,
        );
        return kept.map((line) => (/^[|+]/.test(line) ? line.slice(0, lost.width ?? undefined) : line));
      });
      const text = lost.end === null ? damaged : damaged.subarray(0, Math.max(1_500, lost.end % damaged.length));
      expect(failuresOf(await judged(text, profile))).toEqual([]);
    },
  );
  await fc.assert(lossy, { numRuns: 400 });
});
