import { expect, test } from 'vitest';
import { allCapabilities } from '../../../adapters/adapter.ts';
import { exploringSwarm } from '../../../extensions/simulation/scenarios/exploring.ts';
import { overlapScenario } from '../../../extensions/simulation/scenarios/overlaps/overlap.ts';
import { backendActions, clusterActions, tableActions } from '../../../model/commands/unmodelled.ts';
import { profiles } from '../../../model/profile.ts';
import { seeded } from '../seeded.ts';
import { everyDisturbance, topics, topicsOf } from './topics.ts';

test.each([
  ['transaction/DatabaseTransactionMgr.canTxnFinished', [topics.loads]],
  ['clone/DiskAndTabletLoadReBalancer.balanceClusterDisk', [topics.balancing]],
  ['system/SystemInfoService.replayDropBackend', [topics.backends, topics.journal]],
  ['sql/parser/AstBuilder.java', Object.values(topics)],
])('the topics of %s', (code, expected) => {
  expect(topicsOf([`com/starrocks/${code}`])).toEqual(expected);
});

test('every disturbance belongs to a topic', () => {
  const used = Object.values(topics).flatMap(({ staples, disturbances }) => [...staples, ...disturbances]);
  expect(new Set(used)).toEqual(new Set(Object.keys(everyDisturbance)));
});

test('every unmodelled action is drawn, but only for a target that takes them', { tags: 'long' }, () => {
  const actionsFor = (...more: 'unmodelled'[]) => {
    const options = { profile: profiles['starrocks-main'], suite: 'replication', length: 60 };
    const drawing = { ...options, capabilities: new Set([...allCapabilities, ...more]) };
    const drawn = topicsOf([]).flatMap((topic) =>
      Array.from({ length: 60 }, (_, seed) => exploringSwarm(topic, drawing, seeded(seed)).commands).flat(),
    );
    for (let nth = 0; nth < 100; nth += 1) drawn.push(...overlapScenario(nth, drawing, seeded(nth)).commands);
    return new Set(drawn.flatMap((command) => (command.do === 'unmodelled' ? command.action : [])));
  };
  expect(actionsFor('unmodelled')).toEqual(new Set([...tableActions, ...backendActions, ...clusterActions]));
  expect(actionsFor()).toEqual(new Set());
});
