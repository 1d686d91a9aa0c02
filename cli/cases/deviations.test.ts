/** A list of known deviations on a replicated store in memory, with the scenarios that real stores get. */

import { expect, test } from 'vitest';
import { type DatedList, isListed } from '../../engine/index.ts';
import { harshnesses, lossExtents, occurrenceOf, searchCases } from '../../engine/search/index.ts';
import { withNemesis } from '../../extensions/systems/drivers/withFaults.ts';
import { openTarget } from '../../extensions/systems/runner/openTarget.ts';
import { reporting } from '../../extensions/systems/runner/reporting.ts';
import type { OpenSystem } from '../../extensions/systems/scenarios/driver.ts';
import { inFakeTime } from '../../extensions/systems/testing/fakeTime.ts';
import { type ClusterFlaw, memoryCluster, pause } from '../../extensions/systems/testing/memoryCluster.ts';
import { forgetting } from '../../extensions/systems/testing/singleNode.ts';
import { caseRecord } from '../../reports/cases/record.ts';
import { caseReport } from '../../reports/cases/report.ts';

const loss = { property: 'DU-1', kind: 'acknowledged write lost', message: '', harshness: harshnesses.power };

function listing(when: Readonly<Record<string, string | boolean>>): DatedList {
  const entry = { property: loss.property, kinds: [loss.kind], when, reason: 'it does not sync' };
  return { list: { profile: 'documented-3.4', deviations: [entry], unable: [] }, today: '2026-06-15' };
}

const reportOn = (flaw: ClusterFlaw) =>
  reportWith(listing({ fault: 'power' }), () => memoryCluster(flaw, 'machine faults'), ['power']);

async function reportWith(listed: DatedList, system: OpenSystem, nemesis: readonly string[]) {
  const record = await inFakeTime(async () => {
    const open = withNemesis(system, nemesis);
    const target = await openTarget(open, {}, { nemesis });
    const options = { seed: 1, runs: 0, shrinkExecutions: 0, bail: true };
    const searching = searchCases(target, { ...options, isListed: (each) => isListed(listed, each) });
    const result = await searching.finally(() => target.close?.());
    return caseRecord(reporting, target, result, { target: 'system:a.ts', seed: 1 });
  });
  return caseReport(reporting, record, { out: 'out', complete: true, listed });
}

test('a store that never syncs passes with its loss at a power cut listed', { tags: 'long' }, async () => {
  expect((await reportOn('never syncs')).verdictLine).toMatch(/^conforms apart from \d known bug/);
});

test('the same list does not excuse a store that loses writes at a crash', { tags: 'long' }, async () => {
  expect((await reportOn('memory only')).verdict).toBe('violates');
});

/** It loses its newest write at each crash, which ends the scenarios that its other promises need. */
function losingNewest(refusesAfterCrash: boolean) {
  return () => {
    const [store, dropped] = [forgetting(() => false), new Set<string | undefined>()];
    let [crashes, isFrozen] = [0, false];
    async function answer() {
      await pause(100);
      if (isFrozen) throw new Error('timed out');
    }
    const kept = async () => (await store.read()).filter((id) => !dropped.has(id));
    return {
      ...{ nodes: store.nodes, settleMs: store.settleMs, start: store.start, close: store.close },
      read: () => answer().then(kept),
      write: (id: string) => answer().then(() => (refusesAfterCrash && crashes > 0 ? 'failed' : store.write(id))),
      async stop(node: string) {
        dropped.add((await kept().catch(() => [])).at(-1));
        [crashes, isFrozen] = [crashes + 1, false];
        await store.stop(node);
      },
      async freeze(_: string, on: boolean) {
        isFrozen = on;
      },
    };
  };
}

test('a listed loss at each crash leaves the other promises to be checked', { tags: 'long' }, async () => {
  const reportOf = (open: OpenSystem) => reportWith(listing({ fault: 'kill' }), open, []);
  expect((await reportOf(losingNewest(false))).verdictLine).toMatch(/^conforms apart from 1 known bug/);
  expect((await reportOf(losingNewest(true))).verdict).toBe('violates');
});

test('the facts of a loss of the last writes do not cover the deletion of all data', () => {
  const all = lossExtents.map((extent) => occurrenceOf({ ...loss, extent }));
  expect(all.map(({ facts }) => all.map((each) => isListed(listing(facts), each)))).toEqual([
    [true, false, false, false],
    [false, true, false, false],
    [true, false, true, false],
    [false, true, false, true],
  ]);
});

test('a listed loss at a crash also explains one after a crash and a further fault', () => {
  const mixed = { ...loss, harshness: harshnesses.other };
  const listed = listing({ fault: 'kill' });
  expect(isListed(listed, occurrenceOf({ ...mixed, milderFaults: [harshnesses.kill] }))).toBe(true);
  expect(isListed(listed, occurrenceOf(mixed))).toBe(false);
});

test('a listed loss of some writes does not excuse a store that is empty at every start', {
  tags: 'long',
}, async () => {
  const listed = listing({ fault: 'kill', someLeft: true });
  const wiping = () => {
    const store = forgetting(() => true);
    return { ...store, write: (id: string) => pause(100).then(() => store.write(id)) };
  };
  expect((await reportWith(listed, losingNewest(false), [])).verdictLine).toMatch(/^conforms apart from/);
  expect((await reportWith(listed, wiping, [])).verdict).toBe('violates');
});
