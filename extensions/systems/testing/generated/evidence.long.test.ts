/** The verdict follows what a run has seen, whichever scenarios or promises were selected and whenever the run was ended. */
import os from 'node:os';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { type CaseResult, emptyResult, searchCases } from '../../../../engine/search/index.ts';
import { caseRecord } from '../../../../reports/cases/record.ts';
import { caseReport } from '../../../../reports/cases/report.ts';
import { durations } from '../../../host/durations.ts';
import type { SystemFailure } from '../../runner/outcome.ts';
import type { Plan, Selection } from '../../runner/plan.ts';
import { reporting } from '../../runner/reporting.ts';
import { SystemTarget } from '../../runner/target.ts';
import type { SystemScenario } from '../../scenarios/kind.ts';
import { inFakeTime } from '../fakeTime.ts';
import type { GeneratedDriver } from './soundStore.ts';
import { openStore, type StoreDescription, stores } from './store.ts';

const numRuns = Number(process.env.TABLETPROOF_TEST_STORES ?? (isWhole ? 500 : 30));

/** Each is an index into the names of the scenarios that the store has. */
const selections = fc.array(fc.nat(), { minLength: 1, maxLength: 3 });
/** The user names nothing further, or one promise or suite of the selected scenarios. */
const narrowings = fc.record({ to: fc.constantFrom('nothing', 'property', 'property', 'suite'), pick: fc.nat() });
/** `signal at a loss` comes so long after a read has first lacked a write. */
const endings = fc.oneof(
  fc.record({ by: fc.constantFrom('itself', 'bail'), ms: fc.constant(0) }),
  fc.record({ by: fc.constantFrom('signal', 'time'), ms: fc.integer({ min: 1, max: 40_000 }) }),
  fc.record({ by: fc.constant('signal at a loss'), ms: fc.integer({ min: 100, max: 3000 }) }),
);
/** A machine starves its first cluster without any other sign, or all of them under a load that shows. */
const machines = fc.constantFrom('fast', 'fast', 'fast', 'starves once', 'overloaded');

/** Random flaws seldom meet their scenario. This one takes writes at any crash of a node. */
function forgetful(driver: GeneratedDriver, broke: () => void): GeneratedDriver {
  const acknowledged: string[] = [];
  let lost = new Set<string>();
  return {
    ...driver,
    async write(id, value) {
      const answer = await driver.write(id, value);
      if (answer === 'ok') acknowledged.push(id);
      return answer;
    },
    stop(node) {
      lost = new Set([...lost, ...acknowledged.slice(-2)]);
      broke();
      return driver.stop(node);
    },
    read: async () => (await driver.read()).filter((id) => !lost.has(id)),
  };
}

/** From its first restart on, calls time out. */
function starved(driver: GeneratedDriver): GeneratedDriver {
  let isStarved = false;
  const timeOut = () =>
    new Promise<never>((_, fail) => setTimeout(() => fail(new Error('timeout')), driver.settleMs / 5));
  const slowed = Object.keys(driver).flatMap((name) => {
    const method: unknown = Reflect.get(driver, name);
    return typeof method === 'function' && /^(write|read|putKey|deleteKey|transact)/.test(name)
      ? [[name, (...args: unknown[]) => (isStarved ? timeOut() : method(...args))]]
      : [];
  });
  const start: GeneratedDriver['start'] = (node) => {
    isStarved = true;
    return driver.start(node);
  };
  return { ...driver, ...Object.fromEntries(slowed), start };
}

/** Tells, without the kit, when a read lacks a write that was acknowledged before it began. */
function witnessed(driver: GeneratedDriver, onLoss: () => void): GeneratedDriver {
  const acknowledged: string[] = [];
  let isOpen = true;
  return {
    ...driver,
    async write(id, value) {
      const answer = await driver.write(id, value);
      if (answer === 'ok') acknowledged.push(id);
      return answer;
    },
    async read() {
      const due = [...acknowledged];
      const ids = await driver.read();
      const held = new Set(ids);
      if (isOpen && due.some((id) => !held.has(id))) onLoss();
      return ids;
    },
    async close() {
      isOpen = false;
      await driver.close();
    },
  };
}

interface Trial {
  readonly store: StoreDescription;
  readonly forgets: boolean;
  readonly picks: readonly number[];
  readonly narrowing: { readonly to: string; readonly pick: number };
  readonly ending: { readonly by: string; readonly ms: number };
  readonly machine: string;
}

async function planOf(store: StoreDescription, selection: Selection): Promise<Plan> {
  const target = await SystemTarget.open(() => openStore(store), selection);
  await target.close();
  return target.plan;
}

async function selectionOf({ store, picks, narrowing: { to, pick } }: Trial): Promise<Selection> {
  const { goals } = await planOf(store, {});
  const names = goals.flatMap(({ cases, obstacle }) => (obstacle ? [] : cases.map(({ name }) => name)));
  const scenarios = picks.map((each) => names[each % names.length] ?? '');
  if (to === 'nothing') return { scenarios };
  const { properties } = await planOf(store, { scenarios });
  const chosen = properties[pick % properties.length];
  if (chosen === undefined) return { scenarios };
  return to === 'suite' ? { scenarios, suites: chosen.subjects.slice(-1) } : { scenarios, properties: [chosen.id] };
}

/** Runs as `certify` does, which after a signal reports the result that it was last told. */
async function reported(trial: Trial) {
  const { store, forgets, ending, machine } = trial;
  const selection = await selectionOf(trial);
  const truth = { hasBroken: false, lossSeenMs: Number.POSITIVE_INFINITY };
  const interrupt = new AbortController();
  const interruptAfter = (ms: number) => setTimeout(() => interrupt.abort(), ms);
  const broke = (): void => {
    truth.hasBroken = true;
  };
  const onLoss = (): void => {
    truth.lossSeenMs = Math.min(truth.lossSeenMs, performance.now());
    if (ending.by === 'signal at a loss') interruptAfter(ending.ms);
  };
  let opened = 0;
  const open = () => {
    opened += 1;
    const own = openStore(store, broke);
    const driver = forgets ? forgetful(own, broke) : own;
    const isStarved = machine === 'overloaded' || (machine === 'starves once' && opened === 1);
    return witnessed(isStarved ? starved(driver) : driver, onLoss);
  };
  if (machine === 'overloaded') os.loadavg = () => [14 * os.cpus().length];
  const target = await SystemTarget.open(open, selection);
  if (ending.by === 'signal') interruptAfter(ending.ms);
  let endMs = ending.by === 'time' ? performance.now() + ending.ms : Number.POSITIVE_INFINITY;
  const recorded = (result: CaseResult<SystemScenario, SystemFailure>) =>
    caseRecord(reporting, target, result, { target: 'system:store', seed: 1 });
  let latest = emptyResult<SystemScenario, SystemFailure>();
  let atSignal: ReturnType<typeof recorded> | undefined;
  interrupt.signal.addEventListener('abort', () => {
    endMs = performance.now();
    atSignal = recorded({ ...latest, interrupted: { fault: 'unable', message: 'the run was interrupted' } });
  });
  const result = await searchCases(target, {
    ...{ seed: 1, runs: 0, shrinkExecutions: 0, signal: interrupt.signal, bail: ending.by === 'bail' },
    timeLimitMs: ending.by === 'time' ? ending.ms : undefined,
    onProgress: (soFar) => {
      latest = soFar;
    },
  });
  const report = caseReport({}, atSignal ?? recorded(result), { out: '.', complete: true });
  const hasSeenLoss = truth.lossSeenMs + durations.runner.pollMs < Math.min(endMs, performance.now());
  await target.close();
  return { report, hasSeenLoss, hasBroken: truth.hasBroken };
}

test('a loss that was seen is a violation, and a sound store is never accused', {
  timeout: numRuns * 10_000,
}, async () => {
  const seen = { losses: 0, sound: 0, tooSlow: 0 };
  const trials = fc.record({
    store: stores,
    forgets: fc.boolean(),
    picks: selections,
    narrowing: narrowings,
    ending: endings,
    machine: machines,
  });
  const property = fc.asyncProperty(trials, async (trial) => {
    const { report, hasSeenLoss, hasBroken } = await inFakeTime(() => reported(trial));
    const story = [
      report.verdictLine,
      ...report.findings.map(({ heading, failure }) => `${heading}: ${failure.message}`),
    ].join('\n');
    if (hasSeenLoss) expect(report.verdict, story).toBe('violates');
    if (report.totals?.lost) expect(report.verdict, story).not.toBe('conforms');
    if (!hasBroken) expect(report.verdict, story).not.toBe('violates');
    seen.losses += Number(hasSeenLoss);
    seen.sound += Number(!hasBroken);
    seen.tooSlow += Number(report.findings.some(({ failure }) => failure.isGrave && !hasBroken));
  });
  await fc.assert(property, { seed: testSeed, numRuns, plugins: [fc.unbiased()], endOnFailure: true });
  console.info(`among ${numRuns} runs: ${JSON.stringify(seen)}`);
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});
