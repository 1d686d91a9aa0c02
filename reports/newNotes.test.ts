import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import type { CampaignResult } from '../engine/index.ts';
import { convention } from '../properties/questions/index.ts';
import { noteLines } from './basis.ts';
import { writeReport } from './folder.ts';
import { lastReport, withNewNotes } from './newNotes.ts';
import { reportOf } from './report.ts';

function noting(...kinds: readonly string[]): CampaignResult {
  const notes = kinds.map((kind) => ({ kind, message: 'so', basis: convention('Class', 'it is otherwise') }));
  return {
    ...{ verdict: 'conforms', target: 'mine', profile: 'documented-3.4', seed: 1, runs: 1, commands: 1 },
    properties: [
      {
        id: 'SC-3',
        title: 'fair',
        clauses: [],
        level: 'should',
        suite: 'replication',
        verdict: 'pass',
        exercised: 1,
        notes,
      },
    ],
    counterexamples: [],
  };
}

test('a note that the last report did not have comes first, and report.json does not depend on that', () => {
  const out = tempFolder();
  expect(lastReport(out)).toBeUndefined();
  writeReport(out, noting('late'), true);
  const marked = withNewNotes(noting('late', 'early'), lastReport(out));
  expect(noteLines(marked)).toEqual([
    expect.stringMatching(/^new: SC-3 \(early\)/),
    expect.stringMatching(/^SC-3 \(late\)/),
  ]);
  expect(reportOf(marked, true)).toEqual(reportOf(noting('late', 'early'), true));
  writeFileSync(join(out, 'report.json'), '{');
  expect(lastReport(out)).toBeUndefined();
});

test.each([{ complete: false }, { bailed: true }, { target: 'other' }, { properties: [] }] as const)(
  'nothing is new after a run with %o',
  (more) => {
    expect(withNewNotes(noting('late'), { ...reportOf(noting(), true), ...more })).toEqual(noting('late'));
  },
);

test("a note that needs the kit's short timings says so, also in report.json", () => {
  const result = noting('late');
  const properties = result.properties.map((each) => ({
    ...each,
    notes: (each.notes ?? []).map((note) => ({ ...note, needsShortTimings: true as const })),
  }));
  const out = tempFolder();
  writeReport(out, { ...result, properties }, true);

  expect(noteLines({ properties })).toEqual([expect.stringContaining("showed only with the kit's short timings")]);
  expect(lastReport(out)?.properties[0]?.notes).toMatchObject([{ needsShortTimings: true }]);
});
