/** The kit on generated stores whose flaws have triggers that were drawn without regard to its scenarios. */
import { appendFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { USUAL_TIME_MS } from '../../runner/target.ts';
import { inFakeTime } from '../fakeTime.ts';
import { independentStores } from './independent.ts';
import { type IndependentStore, openStore } from './store.ts';

/** As many as the example drivers allow. */
const JOBS = 3;

const numRuns = Number(process.env.TABLETPROOF_TEST_STORES ?? (isWhole ? 300 : 8));
const drawn = sample(independentStores, { seed: testSeed, numRuns, unbiased: true });
/** A file that gets a line of JSON for each store. */
const log = process.env.TABLETPROOF_TEST_STORES_LOG;

/** The times are simulated, and count from the start of the run. A run ends once it has confirmed its first finding. */
function judged(store: IndependentStore, seed: number) {
  let struckMs: number | undefined;
  const open = () =>
    openStore(store, () => {
      struckMs ??= performance.now();
    });
  return inFakeTime(async () => {
    const options = { seed, jobs: JOBS, timeLimitMs: USUAL_TIME_MS, bail: true, shrinkExecutions: 0 };
    const { verdict, findings, properties } = await checkSystem(open, options);
    const runMs = performance.now();
    return {
      hasStruck: struckMs !== undefined,
      verdict,
      struckMs,
      findingMs: verdict === 'violates' ? runMs : undefined,
      runMs,
      found: findings.map(({ status, failure, source }) => `${status} in "${source}": ${failure.message}`),
      reasons: properties.flatMap(({ verdict, reason }) => (verdict === 'pass' ? [] : reason)),
    };
  });
}

test('no store is accused unless its flaw has struck', { timeout: numRuns * 120_000 }, async () => {
  const outcomes = [];
  for (const [nth, store] of drawn.entries()) {
    const seed = testSeed + nth + 1;
    const outcome = { ...store.flaw, ...(await judged(store, seed)), design: store.design, seed };
    if (log !== undefined) appendFileSync(log, `${JSON.stringify(outcome)}\n`);
    outcomes.push(outcome);
  }
  const caught = outcomes.filter(({ verdict }) => verdict === 'violates');
  const struck = outcomes.filter(({ hasStruck }) => hasStruck);
  console.info(`${caught.length} of ${numRuns} flawed stores violate, and the flaws of ${struck.length} have struck`);
  expect(caught.filter(({ hasStruck }) => !hasStruck)).toEqual([]);
});
