/** The kit on stores that it has generated. `docs/results.md` gives the command for a large sample. */
import { appendFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { checkSystem, type SystemResult } from '../../runner/checkSystem.ts';
import { USUAL_TIME_MS } from '../../runner/target.ts';
import { inFakeTime } from '../fakeTime.ts';
import { type Flaw, openStore, type StoreDescription, stores } from './store.ts';

const numRuns = Number(process.env.TABLETPROOF_TEST_STORES ?? (isWhole ? 500 : 10));
const drawn = sample(stores, { seed: testSeed, numRuns, unbiased: true });
/** A file that gets a line of JSON for each store. */
const log = process.env.TABLETPROOF_TEST_STORES_LOG;
/** As many as the example drivers allow. */
const JOBS = 3;
const tally = { flawed: 0, caught: 0 };

/** Whether the verdict lets a reader see that the condition of a flaw has never held, or not often enough. */
function isNamed({ fault, role, load, nth, afterMs = 0, afterWrites = 0 }: Flaw, { totals }: SystemResult): boolean {
  const hits = (totals?.hits ?? []).filter(
    (hit) => hit.fault === fault && hit.target === role && (load === 'always' || hit.isIdle === (load === 'idle')),
  );
  const isTooShort = (totals?.longestOutageMs ?? 0) < afterMs || (totals?.missed?.writes ?? 0) < afterWrites;
  return isTooShort || hits.every(({ times }) => times < nth);
}

async function judged(store: StoreDescription, seed: number) {
  let hasBroken = false;
  const open = () =>
    openStore(store, () => {
      hasBroken = true;
    });
  const result = await inFakeTime(() =>
    checkSystem(open, { seed, jobs: JOBS, timeLimitMs: USUAL_TIME_MS, bail: true, shrinkExecutions: 0 }),
  );
  const found = result.findings.map(
    ({ status, failure, source }) => `${status} in "${source}": ${failure.property} ${failure.message}`,
  );
  const reasons = result.properties.flatMap(({ verdict, reason }) => (verdict === 'pass' ? [] : reason));
  const outcome = {
    verdict: result.verdict,
    hasBroken,
    found,
    reasons,
    isNamed: store.flaw && isNamed(store.flaw, result),
  };
  if (log !== undefined) appendFileSync(log, `${JSON.stringify({ ...store, seed, ...outcome })}\n`);
  return outcome;
}

test.each(drawn.map((store, nth) => [nth + 1, store] as const))('store %i gets its verdict', async (number, store) => {
  const { verdict, hasBroken, found } = await judged(store, testSeed + number);
  const story = JSON.stringify({ ...store, found });
  // A flawed store is accused only if its flaw has struck.
  if (!hasBroken) expect(verdict, story).not.toBe('violates');
  tally.flawed += Number(store.flaw !== undefined);
  tally.caught += Number(verdict === 'violates');
});

test('nearly all flawed stores violate', () => {
  console.info(`${tally.caught} of ${tally.flawed} flawed stores violate, among ${numRuns} stores`);
  expect(tally.caught / tally.flawed).toBeGreaterThanOrEqual(numRuns < 500 ? 0.8 : 0.95);
});
