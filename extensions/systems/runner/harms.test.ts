/** A finding on a store names its harm truly, and once. */
import { expect, test } from 'vitest';
import type { Cost, Incident } from '../../../engine/search/index.ts';
import { incidentsIn, WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { type CaseRecord, caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { Scope } from '../../host/processes/scope.ts';
import { budgetRemarks } from '../changes/budget.ts';
import { lossRowsIn } from '../changes/harms.ts';
import { harshnesses } from '../history/checker.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { likenessOf } from '../stores/likeness.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { forgetting } from '../testing/singleNode.ts';
import { type SystemOptions, searchSystem } from './checkSystem.ts';
import { warningsOfLoss } from './logs.ts';
import { reporting } from './reporting.ts';

async function recordOf(open: OpenSystem, options: SystemOptions = {}): Promise<CaseRecord> {
  const searching = () => searchSystem(open, { runs: 0, shrinkExecutions: 0, ...options });
  const { target, result, seed } = await inFakeTime(searching);
  return caseRecord(reporting, target, result, { target: 'system:a.ts', seed });
}

const reportOf = (record: CaseRecord) => caseReport(reporting, record, { out: 'out', complete: true });
const lostIn = (record: CaseRecord) => lossRowsIn(record).map(({ costs }) => costs[0]?.text);

/** One write in the time of a slow disk, so that a load stays small. */
function slow(loses: (crashes: number) => boolean) {
  const store = forgetting(loses);
  const pause = () => new Promise((go) => setTimeout(go, 100));
  return { ...store, write: (id: string) => pause().then(() => store.write(id)) };
}

const THREE_CRASHES = { scenarios: ['all nodes crash three times'] };
const ORPHANED = "[WRN] Detected orphaned stream 'orders', will cleanup";

const neverSaving = await recordOf(() => slow(() => true), THREE_CRASHES);

test('a store that deletes what it had saved is told so, with its own warning and without a budget', async () => {
  const record = await recordOf(() => {
    Scope.adopt({ close: async () => {}, logs: async () => [{ name: 'a', text: `${ORPHANED}\n[INF] ready` }] });
    return slow((crashes) => crashes === 3);
  }, THREE_CRASHES);
  const { headline, findings } = reportOf(record);
  expect(headline).toMatch(/^Violation: all data is deleted/);
  expect(findings[0]?.failure.message).toContain(`the log of a has the warning: ${ORPHANED}`);
  expect(lostIn(record)).toEqual([expect.stringMatching(/^all data/)]);
  expect(budgetRemarks(lossRowsIn(record))).toEqual([]);
});

test('a store that has never saved is not said to delete, and gets no budget either', () => {
  expect(reportOf(neverSaving).headline).toMatch(/^Violation: acknowledged writes are lost \(/);
  expect(lostIn(neverSaving)).toEqual([expect.stringMatching(/^at least/)]);
  expect(budgetRemarks(lossRowsIn(neverSaving))).toEqual([]);
});

test('a store that drops only its oldest writes has not deleted all', async () => {
  const open = () => {
    let dropped = 0;
    const store = slow((crashes) => {
      dropped = crashes < 3 ? 0 : 2;
      return false;
    });
    const read = async () => (await store.read()).slice(dropped);
    return { ...store, read, readNode: read };
  };
  const { result } = await recordOf(open, THREE_CRASHES);
  expect(result.findings.map(({ scenario }) => scenario.harm)).toEqual(['acknowledged writes are lost']);
});

test('nor has it lost everything since its last save, which a store that never saves has', async () => {
  const open = () => {
    const dropped = new Set<string>();
    const store = slow(() => false);
    const read = async () => (await store.read()).filter((id) => !dropped.has(id));
    async function stop(node: string) {
      dropped.add((await read())[0] ?? '');
      await store.stop(node);
    }
    return { ...store, stop, read, readNode: read };
  };
  const underLoad = { scenarios: ['crash-all'] };
  expect(lostIn(await recordOf(open, underLoad))).toEqual([expect.stringMatching(/^at least 1, .*newer ones stayed/)]);
  expect(lostIn(await recordOf(() => slow(() => true), underLoad))).toEqual([
    expect.stringMatching(/^everything since its last save/),
  ]);
});

test('writes that a later read has are said to lag, and not to be lost', async () => {
  const open = () => {
    let staleReads = 0;
    const store = slow(() => {
      staleReads = 1;
      return false;
    });
    async function read() {
      const ids = [...(await store.read())];
      return staleReads-- > 0 ? ids.slice(1) : ids;
    }
    return { ...store, read };
  };
  expect(reportOf(await recordOf(open, THREE_CRASHES)).headline).toMatch(/^Violation: reads lag behind writes/);
});

test('what has outlived only a kill is not deleted by a power loss', async () => {
  const open = () => {
    let isPowerLoss = false;
    const store = slow(() => isPowerLoss);
    const cutPower = async () => {
      isPowerLoss = true;
      await store.stop('a');
    };
    return { ...store, cutPower };
  };
  const { result } = await recordOf(open, { scenarios: ['all nodes crash under load', 'lose power under load'] });
  expect(result.findings.map(({ scenario }) => scenario.harm)).toEqual(['acknowledged writes are lost']);
});

test.each([
  '[Warning] The option is deprecated and was removed in a future release',
  '1:M 04 Jan 2027 09:00:01.183 # WARNING Memory overcommit must be enabled',
  '[INF] Deleted 3 old segments',
  'WARN dropped internal Raft message since sending buffer is full',
])('the line "%s" is no warning of a loss', (text) => {
  expect(warningsOfLoss([{ name: 'a', text }])).toEqual([]);
});

test.each(['WARNING: dropping 3 records', '[WARN] skipped 4096 bytes of the journal'])(
  'the line "%s" is a warning of a loss',
  (text) => {
    expect(warningsOfLoss([{ name: 'a', text }])).toEqual([`the log of a has the warning: ${text}`]);
  },
);

test('a loss before any scenario is charged to no fault, and ends the run early', async () => {
  let opened = 0;
  const open = () => {
    opened += 1;
    const store = slow(() => false);
    const read = async () => (await store.read()).slice(1);
    return { ...store, read, readNode: read };
  };
  const record = await recordOf(open);
  const [finding] = reportOf(record).findings;
  expect([finding?.heading, finding?.source, finding?.scenario.steps]).toEqual([
    'Violation: acknowledged writes are lost, without any fault (DU-1)',
    undefined,
    [],
  ]);
  expect(incidentsIn(record).map(({ happened }) => happened)).toEqual(['no fault']);
  expect(opened).toBeLessThan(5);
});

test('the row of a fault is not charged with a loss that needs none', () => {
  const findings = neverSaving.result.findings.map((each) => ({
    ...each,
    scenario: { ...each.scenario, isFaultless: true },
  }));
  const textsIn = (record: CaseRecord) =>
    incidentsIn(record).flatMap(({ fault, costs }) => (fault ? costs[0]?.text : []));
  const isDoubted = expect.stringMatching(/maybe not by this fault$/);
  expect(textsIn({ ...neverSaving, result: { ...neverSaving.result, findings } })).toEqual([isDoubted, isDoubted]);
  expect(textsIn(neverSaving)).not.toContainEqual(isDoubted);
});

function row(fault: string, cost: Pick<Cost, 'ms' | 'isUnbounded'>): Incident {
  const evidence = { situation: '', file: 'histories/1.jsonl', lines: [1] };
  return { happened: fault, times: 1, fault, costs: [{ column: WRITES_LOST, text: '', harm: 1, evidence, ...cost }] };
}

const bounded = row('crash', { ms: { atLeast: 900, atMost: 1200 } });

test.each<[string, readonly Incident[], boolean]>([
  ['a loss with a bound', [bounded], true],
  ['that and a smaller one without', [bounded, row('crash', { ms: { atLeast: 500 } })], true],
  ['that and a greater one', [bounded, row('crash', { ms: { atLeast: 142_000 } })], false],
  ['that and one that grows', [bounded, row('crash', { ms: { atLeast: 500 }, isUnbounded: true })], false],
  ['a bound beyond any budget', [row('crash', { ms: { atLeast: 142_000, atMost: 150_000 } })], false],
])('a budget for %s', (_, rows, isProposed) => {
  expect(budgetRemarks(rows)).toEqual(isProposed ? [expect.stringContaining('crash: { lostMs: 2000 }')] : []);
});

test('losses under the same other faults are one fact, and stay apart from those under different ones', () => {
  const keyOf = (kind: string, ...faults: readonly ('partition' | 'freeze')[]) => {
    const steps = faults.map((fault) => ({ do: fault, nodes: ['a'] }));
    return likenessOf(
      { property: 'DU-1', kind },
      steps,
      slow(() => false),
    )?.key;
  };
  const [lost, back] = ['acknowledged write lost', 'deleted key is back'];
  expect(keyOf(lost, 'partition')).toEqual(expect.any(String));
  expect(keyOf(back, 'partition', 'partition')).toBe(keyOf(lost, 'partition'));
  expect(keyOf(lost, 'freeze')).not.toBe(keyOf(lost, 'partition'));
  expect(keyOf(lost, 'freeze', 'partition')).not.toBe(keyOf(lost, 'partition'));
});

test('violations with one harm and one fault are one finding, and another harm or fault stays apart', () => {
  const { power, kill } = harshnesses;
  const seen = [
    ['DU-1', 'acknowledged write lost', power, 'real power loss'],
    ['DK-1', 'acknowledged writes are lost', power, 'crash points'],
    ['DU-1', 'deleted key is back', power, 'deletions'],
    ['DK-2', 'a server does not start', power, 'crash points'],
    ['DU-1', 'write lost after it was read', kill, 'a kill'],
  ] as const;
  const findingsOn = (nodes: readonly string[]) => {
    const findings = neverSaving.result.findings.flatMap((model) =>
      seen.map(([property, kind, harshness, source]) => {
        const failure = { property, kind, harshness, message: 'it is gone' };
        const likeness = likenessOf(failure, [], { ...slow(() => false), nodes });
        return { ...model, failure, source, scenario: { ...model.scenario, harm: kind, advice: kind, likeness } };
      }),
    );
    return reportOf({ ...neverSaving, result: { ...neverSaving.result, findings } });
  };
  const { findings, changes, result } = findingsOn(['a']);
  expect(findings.map(({ heading }) => heading)).toEqual([
    'Violation: write lost after it was read (DU-1)',
    'Violation: acknowledged writes are lost (DK-1, DU-1)',
    'Violation: a server does not start (DK-2)',
  ]);
  expect(findings[1]?.failure.message).toMatch(/"real power loss" .*"deletions" \(deleted key is back\)/);
  expect(changes?.proposed).toHaveLength(seen.length);
  expect(result.properties.find(({ id }) => id === 'DU-1')?.verdict).toBe('fail');
  expect(findingsOn(['a', 'b', 'c']).findings).toHaveLength(4);
});
