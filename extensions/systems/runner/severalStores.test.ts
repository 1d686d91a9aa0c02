/** The stores of one application get one verdict, and what one of them shows counts for no other. */

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import type { DatedList } from '../../../engine/index.ts';
import { deviationsFile } from '../../../fixtures/deviations/read.ts';
import { expectValue } from '../../../fixtures/fileForm.ts';
import { checkOf } from '../../../fixtures/schemas.ts';
import { incidentTables } from '../../../reports/cases/incidents.ts';
import { caseRecord, caseRecordSchema } from '../../../reports/cases/record.ts';
import { replayCase } from '../../../reports/cases/replay.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { casePage } from '../../../reports/testing/rendered.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { pause } from '../testing/memoryCluster.ts';
import { forgetting } from '../testing/singleNode.ts';
import { checkHistory, type SystemOptions, searchSystem } from './checkSystem.ts';
import { systemFixture } from './fixture.ts';
import { openTarget } from './openTarget.ts';
import { reporting } from './reporting.ts';

/** Writes take time, since the search for the worst loss would otherwise make millions of them. */
function storeThat(loses: boolean) {
  const store = forgetting(() => loses);
  return { ...store, write: (id: string) => pause(50).then(() => store.write(id)) };
}

const sound = () => storeThat(false);
const lossy = () => storeThat(true);

function application(systems: Readonly<Record<string, OpenSystem>>, members: object = {}): OpenSystem {
  const stores = Object.entries(systems).map(([name, open]) => ({
    name,
    system: async () => ({ ...(await open()), systemName: `the service ${name}`, ...members }),
  }));
  const [{ system: first } = { system: sound }] = stores;
  return Object.assign(() => first(), { stores: async () => stores });
}

const CRASH = 'all nodes crash under load';

async function reportOn(open: OpenSystem, options: SystemOptions = { scenarios: [CRASH] }) {
  const out = tempFolder();
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { shrinkExecutions: 0, ...options, out }));
  const record = caseRecord(reporting, target, result, { target: 'system:compose.yaml', seed });
  return { ...caseReport(reporting, record, { out, complete: true }), histories: join(out, 'histories') };
}

const verdictsIn = ({ properties }: { properties: readonly { id: string; verdict: string }[] }) =>
  Object.fromEntries(properties.map(({ id, verdict }) => [id, verdict]));

test('the headline and the table begin with the store that loses data', { tags: 'long' }, async () => {
  const report = await reportOn(application({ db: sound, jobs: lossy, files: sound }));
  expect(report.headline).toBe(
    'Violation: in the service jobs, acknowledged writes are lost. None was found in the services db and files.',
  );
  expect(verdictsIn(report.result)).toMatchObject({ 'db:DU-1': 'pass', 'jobs:DU-1': 'fail', 'files:DU-1': 'pass' });
  const [[heads, rows] = [[], []]] = incidentTables(report.record, 'folded');
  expect([heads[0], ...rows.map(([name]) => name).filter(Boolean)]).toEqual(['service', 'jobs', 'db', 'files']);
  expect(casePage(report)).toMatch(
    /The service jobs <span class="tag bad">violation.*The service db <span class="tag good">/s,
  );
  expect(checkOf(caseRecordSchema.json)(JSON.parse(JSON.stringify(report.record)))).toHaveProperty('value.parts');

  expect(verdictsIn(await checkHistory(report.histories))).toEqual(verdictsIn(report.result));
  for (const path of readdirSync(report.histories).map((name) => join(report.histories, name)))
    if (readFileSync(path, 'utf8').includes('"part":"jobs"')) rmSync(path);
  expect((await checkHistory(report.histories)).interrupted?.message).toBe(
    'these histories lack those of the store jobs',
  );
});

test('the same loss in two stores is two findings, and a deviation excuses only one', { tags: 'long' }, async () => {
  const { record, findings } = await reportOn(application({ db: lossy, jobs: lossy }));
  expect(findings.map(({ failure }) => failure.property).sort()).toEqual(['db:DU-1', 'jobs:DU-1']);
  function verdictWith(...properties: readonly string[]) {
    const kinds = findings.slice(0, 1).map(({ failure }) => failure.kind);
    const deviations = properties.map((property) => ({ property, kinds, reason: 'it saves nothing' }));
    const file = { kind: 'tabletproof-deviations', version: 1, profile: 'documented-3.4', deviations };
    const listed: DatedList = { list: expectValue('list', deviationsFile.check(file)), today: '2026-06-15' };
    return caseReport(reporting, record, { out: 'out', complete: true, listed }).verdict;
  }
  expect([verdictWith('jobs:DU-1'), verdictWith('DU-1')]).toEqual(['violates', 'violates']);
  expect(verdictWith('jobs:DU-1', 'db:DU-1')).not.toBe('violates');
});

test('a finding replays on its own store, and on no other', { tags: 'long' }, async () => {
  const { findings } = await reportOn(application({ db: sound, jobs: lossy }));
  const stored = expectValue('fixture', systemFixture.check(findings[0]?.scenario.fixture));
  const replayOn = (open: OpenSystem) =>
    inFakeTime(async () => {
      const target = await openTarget(open, open, {}, [stored.scenario]);
      return replayCase({ ...reporting, open: async () => target }, target, stored).finally(() => target.close());
    });
  expect((await replayOn(application({ db: sound, jobs: lossy }))).verdict).toBe('fail');
  expect((await replayOn(application({ db: lossy, jobs: sound }))).verdict).toBe('pass');
  for (const other of [application({ db: lossy, files: lossy }), lossy])
    expect((await replayOn(other)).reason).toBe('the scenario is for the store jobs, which this target lacks');
});

test('a store that does not start leaves the run without a verdict, and the others are checked', async () => {
  const broken = () => Promise.reject(new Error('no such image'));
  const { verdict, headline, result } = await reportOn(application({ db: sound, files: broken }));
  expect([verdict, verdictsIn(result)['db:DU-1']]).toEqual(['unknown', 'pass']);
  expect(headline).toMatch(/files could not be checked: .*no such image.*Not checked: the store files\./);
});

test('the name of a store selects its scenarios, and the headline names the others', async () => {
  const open = application({ db: sound, jobs: lossy });
  expect((await reportOn(open, { scenarios: [`db: ${CRASH}`] })).headline).toMatch(
    /^Conforms in part: the service db kept .* Not checked: the store jobs\.$/,
  );
  expect((await reportOn(open, { scenarios: [CRASH], properties: ['DB:DU-1'] })).verdict).toBe('conforms');
  await expect(reportOn(open, { scenarios: [CRASH, 'jobs:no such'] })).rejects.toThrow('"jobs:no such"');
});

test('only the stores that are selected are prepared, since that may pull their images', async () => {
  const prepared: string[] = [];
  const stores = ['db', 'jobs', 'files'].map((name) => ({
    name,
    system: sound,
    prepare: async () => prepared.push(name),
  }));
  const target = await inFakeTime(() => openTarget(sound, { stores: async () => stores }, { scenarios: ['jobs:'] }));
  await inFakeTime(() => target.close());
  expect(prepared).toEqual(['jobs']);
});

test('a whole run conforms only in part if something was left out, but not for a cache', { tags: 'long' }, async () => {
  const single = () => ({ ...sound(), notPromised: { 'WQ-3': 'it is alone', 'WQ-6': 'it is alone' } });
  const whole = (members: object) => reportOn(application({ db: single, files: single }, members), { runs: 0 });
  const partial = await whole({ untestedParts: ['the backup by nightly (describe it)'] });
  expect(partial.headline).toMatch(/^Conforms in part: .* Not checked: the backup by nightly\.$/);
  expect(partial.verdictLine).toMatch(/^conforms in the part that was checked/);
  expect((await whole({ caches: ['pages'] })).headline).toMatch(
    /^Conforms: the service db and the service files kept .* Declared a cache, whose loss is accepted: pages\.$/,
  );
});

test.each([1, 4])('with %i jobs, the tables of all stores come before their other scenarios', async (jobs) => {
  const open = application({ db: sound, jobs: sound });
  const target = await inFakeTime(() => openTarget(open, open, { jobs }));
  await inFakeTime(() => target.close());
  const measuring = target.goals.filter(({ measureRank }) => measureRank !== undefined);
  const order = measuring.toSorted((one, other) => (one.measureRank ?? 0) - (other.measureRank ?? 0));
  const stores = order.map(({ cases }) => cases[0]?.scenario.part);
  expect(new Set(stores)).toEqual(new Set(['db', 'jobs']));
  // With one job, each change of the store costs a new system.
  expect(stores.indexOf('jobs')).toBe(jobs === 1 ? stores.length / 2 : 1);
});

test('each store gets the random scenarios that it would get alone', async () => {
  const open = application({ db: sound, jobs: sound });
  const [joint, alone] = await inFakeTime(async () => [
    await openTarget(open, open, {}),
    await openTarget(sound, {}, {}),
  ]);
  await inFakeTime(() => Promise.all([joint.close(), alone.close()]));
  const count = alone.defaults.runs + 2;
  const drawn = Array.from({ length: 2 * count }, (_, nth) => joint.generated(1, nth));
  for (const part of ['db', 'jobs'])
    expect(drawn.filter((each) => each.part === part)).toEqual(
      Array.from({ length: count }, (_, nth) => ({ ...alone.generated(1, nth), part })),
    );
});
