import { expect, test } from 'vitest';
import type { CampaignResult, PropertyResult } from '../../engine/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { convention } from '../../properties/questions/index.ts';
import type { Verbosity } from '../document/document.ts';
import { screenText } from '../document/terminal.ts';
import { findingsOf } from '../findings.ts';
import { campaignDocument } from './document.ts';

function some(count: number, prefix: string, more: Partial<PropertyResult>): readonly PropertyResult[] {
  const usual = {
    title: '',
    clauses: [],
    level: 'should',
    suite: 'replication',
    exercised: 1,
    verdict: 'pass',
  } as const;
  return Array.from({ length: count }, (_, nth) => ({ ...usual, id: `${prefix}-${nth + 1}`, ...more }));
}

/** A green run with everything that one can have. */
const green: CampaignResult = {
  ...{ verdict: 'conforms', profile: 'documented-3.4', seed: 1_000_000, runs: 1_000, commands: 100_000 },
  target: 'frontend:/home/somebody/src/starrocks/output/fe',
  properties: [
    ...some(100, 'OK', { level: 'must' }),
    ...some(20, 'IDLE', { verdict: 'vacuous', reason: 'it never came about' }),
    ...some(10, 'KNOWN', { verdict: 'fail', tolerated: true }),
    ...some(40, 'LEFT', { verdict: 'unknown', tolerated: true }),
    ...some(2, 'NOTE', { notes: [{ kind: 'other', message: 'so', basis: convention('Class', 'it is so') }] }),
  ],
  counterexamples: [],
  deviations: {
    known: [{ property: 'KNOWN-1', kinds: ['late'], reason: 'a habit', seen: true }],
    notJudged: [{ property: 'LEFT-1', unable: ['laws'], reason: 'it runs' }],
    outdated: [],
  },
  situations: [undefined, 'too late'].map((reason) => ({
    subject: 'clone slots',
    ...{ situation: 'busy', properties: [] },
    ...(reason === undefined ? {} : { reason }),
  })),
  leftOut: { suites: ['snapshot', 'restore'], reason: 'no bucket' },
  remarks: ['a plan was refused'],
};

function printed(result: CampaignResult, verbosity: Verbosity = {}): string {
  const findings = findingsOf(result, { out: 'report', named: undefined, complete: true, date: new Date(0) });
  return screenText(campaignDocument(findings), { ...verbosity, page: 'report.html', earlier: 12 });
}

test('a green certificate says what was kept and what was not checked, and counts what --verbose lists', () => {
  const [headline, kept, unchecked, closing = ''] = printed(green).split('\n\n');
  expect(headline).toMatch(/^Conforms, except for known bugs: frontend:\S+\skept\s102\spromises\. 10 more failed/);
  expect(kept).toMatch(/^Promises kept\n.*OK-1.*and 97 more/s);
  expect(unchecked).toMatch(/^Not checked\n {2}20 promises, because no scenario reached/);
  expect(closing.split('\n').filter(({ length }) => length > 100)).toEqual([]);
  expect(closing.replaceAll('\n', ' ')).toMatch(
    /^conforms in part with 1 known deviation and 2 notes: .* only 1 of 2 scripted goals; not checked:\s+snapshot,\s+restore;\s+1\s+remark;\s+12/,
  );
  expect(closing).toMatch(/notes, which --verbose explains: NOTE-1 \(.*NOTE-2 \(other\)/s);
  for (const detail of ['IDLE-20 are', 'a habit', 'it runs', 'too late', 'no bucket', 'a plan was'])
    expect([printed(green).includes(detail), printed(green, { verbose: true }).includes(detail)]).toEqual([
      false,
      true,
    ]);
});

test('an unknown one says what stands in the way, and no more', () => {
  const open = some(5, 'MUST', { level: 'must', verdict: 'vacuous', reason: 'never' });
  expect(printed({ ...green, verdict: 'unknown', properties: [...green.properties, ...open] })).toMatch(
    /^No verdict on .* 5 required promises could not be checked.*\nNot checked\n {2}MUST-1, MUST-2, MUST-3, MUST-4, MUST-5 are vacuous: never\n.*\nunknown: /s,
  );
  expect(printed({ ...green, verdict: 'unknown', properties: [] })).toContain('no bucket');
  expect(printed({ ...green, verdict: 'unknown', bailed: true })).toMatch(/^the finding .* was withdrawn/m);
});

test('a tolerated loss stands before the promises kept, and takes out those that it contradicts', () => {
  const named = (id: string, more: Partial<PropertyResult> = {}) => some(1, id, more).map((each) => ({ ...each, id }));
  const scenario = {
    profile: 'documented-3.4',
    suite: 'replication',
    topology: plainCluster(3),
    commands: [],
    choices: [],
  };
  const text = printed({
    ...green,
    properties: [
      ...named('SC-15', { verdict: 'fail', tolerated: true }),
      ...['DU-1', 'WQ-6'].flatMap((id) => named(id, { level: 'must' })),
      ...named('SN-2', { level: 'must', suite: 'snapshot' }),
    ],
    counterexamples: [
      {
        ...{ property: 'SC-15', kind: 'last copy removed', clauses: [], message: '', losesRows: true },
        ...{ foundCommands: 0, foundRun: 1, shrinkExecutions: 0, evidence: { form: 'scenario', scenario, trace: [] } },
        tolerated: true,
        toleratedBy: { rule: 'known deviation', deviations: ['forced'] },
      },
    ],
    deviations: {
      known: [{ property: 'SC-15', kinds: ['last copy removed'], habit: 'forced', reason: 'by force', seen: true }],
      notJudged: [],
      outdated: [],
    },
  });
  const [headline, losses, kept = ''] = text.split('\n\n');
  expect(headline).toMatch(/^Conforms, except for known bugs, some of which lose data:.*kept\s2\spromises/s);
  expect(losses).toMatch(/^Data was lost.*by force \(SC-15: last copy removed\).*not count as kept.*DU-1$/s);
  expect(kept.match(/[A-Z]+-\d+/g)).toEqual(['WQ-6', 'SN-2']);
});
