/** Each cell of the table contains what the store itself has counted. `docs/results.md` gives the command for a large sample. */
import { appendFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { type JudgedCell, judgeCells } from './cells.ts';
import { searchAccounted } from './search.ts';
import { accountedStore, stores } from './store.ts';
import { timedDesigns } from './timed/design.ts';
import { judgeTimed } from './timed/judge.ts';

const numRuns = Number(process.env.TABLETPROOF_TEST_STORES ?? (isWhole ? 300 : 10));
/** Default runs take three times as long as the scenarios of the table. They add the rows of brief and of mixed faults. */
const isDefaultRun = process.env.TABLETPROOF_TEST_DEFAULT_RUNS === '1';
const sampling = { seed: testSeed, numRuns, plugins: [fc.unbiased()], endOnFailure: true };
/** One test judges all stores, so its limit grows with their number. */
const limit = { timeout: numRuns * 120_000 };
/** A file that gets a line of JSON for each store. */
const log = process.env.TABLETPROOF_TEST_STORES_LOG;

test('on stores with timers, no cell excludes the truth, and nine in ten are close to it', limit, async () => {
  const cells: JudgedCell[] = [];
  const containsTruth = fc.asyncProperty(timedDesigns, async (design) => {
    const judged = await judgeTimed(design, testSeed, isDefaultRun);
    if (log !== undefined) appendFileSync(log, `${JSON.stringify({ design, ...judged })}\n`);
    cells.push(...judged.cells);
    expect(judged.errors).toEqual([]);
  });
  await fc.assert(containsTruth, sampling);
  const close = cells.filter(({ isClose }) => isClose).length;
  console.info(`${close} of ${cells.length} cells are close to the truth, among ${numRuns} stores`);
  if (!isDefaultRun) expect(close / cells.length).toBeGreaterThanOrEqual(0.9);
});

/** The other flaws take keys, rows or expiring keys, which the table counts too and the account does not. */
const ofIds = /^(loses its|garbles values|lists values|refuses|reads stale)/;

test('on stores with a planted flaw, each row counts the writes that its faults have taken', limit, async () => {
  const flawed = stores.filter(({ flaw }) => ofIds.test(flaw?.effect ?? ''));
  const countsTruly = fc.asyncProperty(flawed, async (store) => {
    const { totals, played } = await searchAccounted(() => accountedStore(store), testSeed, false);
    const cells = judgeCells(totals?.incidents ?? [], played, { size: store.design.size });
    expect(cells.length).toBeGreaterThan(0);
    expect(cells.filter(({ errors }) => errors.length > 0)).toEqual([]);
  });
  await fc.assert(countsTruly, sampling);
});
