/** The first screen of a report, in a terminal and on the page. */
import { expect, test } from 'vitest';
import type { Cost, Incident } from '../../../engine/search/index.ts';
import { foldedRows, WRITES_LOST, WRITES_STALLED } from '../../../reports/cases/incidents.ts';
import { type CaseRecord, caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { casePage, terminalText } from '../../../reports/testing/rendered.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { memoryCluster } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { type SystemOptions, searchSystem } from './checkSystem.ts';
import { reporting } from './reporting.ts';

async function recordOf(open: OpenSystem, options: SystemOptions): Promise<CaseRecord> {
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { runs: 0, ...options }));
  return caseRecord(reporting, target, result, { target: 'system:a.ts', seed });
}

const reportOf = (record: CaseRecord) => caseReport(reporting, record, { out: 'out', complete: true });
const screenOf = (record: CaseRecord, verbose = false) => terminalText(reportOf(record), { columns: 80, verbose });

const lossy = await recordOf(() => forgetting(() => true), { properties: ['DU-1'], bail: true });

function withRows(record: CaseRecord, incidents: readonly Incident[]): CaseRecord {
  const { totals } = record.result;
  return { ...record, result: { ...record.result, ...(totals && { totals: { ...totals, incidents } }) } };
}

const evidence = { situation: '', file: 'histories/1.jsonl', lines: [1] };

function row(happened: string, lost: number, ms: number, isBack = true): Incident {
  const costs: readonly Cost[] = [
    { column: WRITES_LOST, text: `${lost || 'none'}`, harm: lost, writes: { atLeast: lost, atMost: lost }, evidence },
    { column: 'back', text: `${ms} ms`, harm: ms, ms: { atLeast: ms, ...(isBack && { atMost: ms }) }, evidence },
  ];
  return { happened, times: 1, costs };
}

/** The words of a page that no closed `details` hides. */
function openWordsOf(page: string): readonly string[] {
  const body = page.replace(/<(style|script)\b.*?<\/\1>/gs, '');
  const hidden: boolean[] = [];
  return body.split(/(<[^>]*>)/).flatMap((part) => {
    if (part.startsWith('<details')) hidden.push(false);
    if (part === '</summary>') hidden.splice(-1, 1, true);
    if (part === '</details>') hidden.pop();
    return part.startsWith('<') || hidden.includes(true) ? [] : (part.match(/\S+/g) ?? []);
  });
}

test('a green verdict fits on one screen, and the rest is folded', { tags: 'long' }, async () => {
  const record = await recordOf(() => memoryCluster('fixed leader'), {});
  const lines = screenOf(record).split('\n');
  expect(lines[0]).toMatch(/^Conforms/);
  expect(lines.length).toBeLessThan(40);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(screenOf(record, true)).toContain('What the histories show');
  const page = casePage(reportOf(record));
  expect(page).toContain('What the histories show');
  expect(openWordsOf(page).length).toBeLessThan(1000);
});

test('only rows with the same harmless result fold, and show their worst case', () => {
  const harmless = [row('a', 0, 20), row('b', 0, 900), row('c', 0, 40_000)];
  const harmful = [row('d', 3, 20), row('e', 3, 20), row('f', 0, 50, false), row('g', 0, 50, false)];
  expect(foldedRows(withRows(lossy, [...harmless, ...harmful])).map(({ cells }) => cells.join(' | '))).toEqual([
    'd | 3 | 20 ms',
    'e | 3 | 20 ms',
    'c | none | 40000 ms',
    'b, and 1 more like it | none | 900 ms',
    'f | none | 50 ms',
    'g | none | 50 ms',
  ]);
});

test('a power loss is not folded under another fault', () => {
  const rows = [row('froze', 0, 20), { ...row('lost power', 0, 30), fault: 'power' }, row('crashed', 0, 10)];
  const names = foldedRows(withRows(lossy, rows)).map(({ cells: [name] }) => name);
  expect(names.slice(-2)).toEqual(['lost power', 'froze, and 1 more like it']);
});

test('the first screen names the system, what was left out of it, and the promises that were not checked', async () => {
  const names = {
    systemName: 'the service db (database shop)',
    untestedParts: ['the backup by nightly (describe it)'],
  };
  const open = () => ({ ...forgetting(() => false), ...names });
  const notChecked = [{ id: 'RD-9', title: 'reads are answered', reason: 'not promised: it is a cache' }];
  const record = { ...(await recordOf(open, { scenarios: ['all nodes crash under load'] })), notChecked };
  const screen = screenOf(record).replace(/\s+/g, ' ');
  expect(screen).toMatch(/^Conforms[^:]*: the service db \(database shop\) kept/);
  expect(screen).toMatch(/Not tried: .*the backup by nightly \(describe it\)/);
  expect(screen).toContain('Not checked: "reads are answered" (not promised: it is a cache).');
  expect(`${screen} ${reportOf(record).verdictLine}`).not.toContain('RD-9');
  expect(reportOf({ ...lossy, ...names }).headline).toBe(
    'Violation: acknowledged writes are lost. Tested: the service db (database shop). Not checked: the backup by nightly.',
  );
});

test('a stall of seconds that only one fault has shown is said to be timed once', () => {
  const saysSo = (ms: number, times: number): boolean => {
    const stall = {
      column: WRITES_STALLED,
      text: `up to ${ms} ms`,
      harm: ms,
      ms: { atLeast: ms, atMost: ms },
      evidence,
    };
    return screenOf(withRows(lossy, [{ happened: 'the leader crashed', times, costs: [stall] }])).includes(
      'Timed once',
    );
  };
  expect([saysSo(28_000, 1), saysSo(28_000, 3), saysSo(300, 1)]).toEqual([true, false, false]);
});

test('the count of lost writes is that of the table', () => {
  expect(reportOf(withRows(lossy, [row('a', 555, 1), row('b', 11, 1)])).totals?.lost).toBe(566);
});

test('a loss that no row has measured gets a row', () => {
  const record = withRows(lossy, [row('a', 0, 1)]);
  const lost = lossy.result.findings[0]?.scenario.proof?.lost?.length;
  expect(lost).toBeGreaterThan(0);
  expect(foldedRows(record)[0]?.cells[1]).toBe(`${lost}`);
});

test('a violation begins with its harm, and its repair is listed once and whole', () => {
  const advice = `${'sync it, '.repeat(100)}at last`;
  const findings = lossy.result.findings.map((each) => ({
    ...each,
    failure: { ...each.failure, message: `it is gone (${advice})` },
    scenario: { ...each.scenario, advice },
  }));
  const screen = screenOf({ ...lossy, result: { ...lossy.result, findings } }).replace(/\s+/g, ' ');
  expect(screen).toMatch(/^Violation: acknowledged writes are lost \(DU-1 on system:a.ts\)/);
  expect(screen.split(advice)).toEqual([expect.stringMatching(/What to change Untried: $/), expect.any(String)]);
});

test('a library has neither nodes nor a cluster', () => {
  expect(screenOf(lossy)).toMatch(/\bnodes?\b/);
  expect(screenOf({ ...lossy, isLibrary: true })).not.toMatch(/\b(nodes?|server|cluster)\b/);
});

test('the changes stand above a table that would push them off the first screen', () => {
  const changes = { proposed: [{ what: 'sync each write', isTried: true }], remarks: [] };
  const comesFirst = (rows: number): readonly boolean[] => {
    const incidents = Array.from({ length: rows }, (_, nth) => row(`fault ${nth}`, 1, 20));
    const report = { ...reportOf(withRows(lossy, incidents)), changes };
    return [terminalText(report, { columns: 80 }), casePage(report)].map(
      (text) => text.indexOf('sync each write') < text.indexOf('fault 0'),
    );
  };
  expect([comesFirst(3), comesFirst(20)]).toEqual([
    [false, false],
    [true, true],
  ]);
});

test('data that a new container loses stands before any change, also in a long table', () => {
  const changes = { proposed: [{ what: 'sync each write', isTried: true }], remarks: [] };
  const incidents = Array.from({ length: 20 }, (_, nth) => ({ ...row(`fault ${nth}`, 1, 20), fault: 'recreate' }));
  const text = terminalText({ ...reportOf(withRows(lossy, incidents)), changes }, { columns: 80 });
  expect(text.indexOf('sync each write')).toBeGreaterThan(text.indexOf('fault 0'));
});

test('a stored file of untried changes is not offered', () => {
  const file = { name: 'safer.yaml', text: 'services: {}' };
  const fileWith = (isTried: boolean) =>
    reportOf({ ...lossy, changes: { proposed: [{ what: 'sync', isTried }], remarks: [], file } }).changes?.file;
  expect([fileWith(false), fileWith(true)]).toEqual([undefined, file]);
});

test('a loss without a fault comes first, then one after a kill, then one after a power loss, then an outage', {
  tags: 'long',
}, async () => {
  /** A report has one finding of each kind, so each is named after what it needs. */
  const findingAfter = async (needs: 'nothing' | 'a kill' | 'a power loss' | 'no loss') => {
    const open = () => {
      let hasLostPower = false;
      const store = forgetting(() => needs === 'a kill' || (needs === 'a power loss' && hasLostPower));
      const write = (id: string) => new Promise((go) => setTimeout(go, 100)).then(() => store.write(id));
      const read = async () => (await store.read()).filter((id) => needs !== 'nothing' || id !== 'w12');
      const cutPower = async () => {
        hasLostPower = true;
        await store.stop('a');
      };
      const start = needs === 'no loss' ? async () => {} : store.start;
      return { ...store, fixedLeader: 'a', write, read, readNode: read, cutPower, start };
    };
    const { result } = await recordOf(open, { scenarios: ['all nodes lose power under load'], bail: true });
    return result.findings.slice(0, 1).map((each) => ({ ...each, failure: { ...each.failure, kind: needs } }));
  };
  const gravestFirst = ['nothing', 'a kill', 'a power loss', 'no loss'] as const;
  const findings: CaseRecord['result']['findings'] = [];
  for (const needs of gravestFirst) findings.unshift(...(await findingAfter(needs)));
  const report = reportOf({ ...lossy, result: { ...lossy.result, findings } });
  expect(report.findings.map(({ failure }) => failure.kind)).toEqual(gravestFirst);
});

test('what a scenario has not shown is said in words', async () => {
  const record = await recordOf(() => forgetting(() => false), { scenarios: ['crash-all'] });
  const goals = record.result.goals.map((goal) => ({ ...goal, proof: ['a write was refused'], proofIds: ['refused'] }));
  const screen = screenOf({ ...record, result: { ...record.result, goals } });
  expect(screen).toContain('Not seen: that a write was refused.');
});
