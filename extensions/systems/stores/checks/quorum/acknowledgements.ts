/**
 * Checks in the history of a store that each acknowledged write is on a quorum of nodes (WQ-3), and that no
 * write is acknowledged while fewer nodes than the quorum run (WQ-13). The file also has the fixed scenarios that take
 * the quorum away.
 */

import { referenceWriteRules } from '../../../../../model/writeQuorum/rules.ts';
import type { Checker, Violation } from '../../../history/checker.ts';
import { seconds } from '../../../history/run.ts';
import { quorumOf, replicationOf } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import {
  countCopies,
  freeze,
  patientWrite,
  rolesOf,
  type StoreCheck,
  type StoreGoal,
  scenario,
  stop,
  writers,
  write as writeStep,
} from '../../goals/shorthands.ts';
import { situations } from '../../goals/situations.ts';
import { missingCopies } from '../../state/copies.ts';
import { Data } from '../../state/data.ts';
import { nameOf, type Write } from '../../state/dataset.ts';
import { Outages } from '../../state/outages.ts';
import { canReachQuorum, possibleHolders } from '../../state/quorum.ts';

function withoutQuorum(driver: Store, outages: Outages, write: Write, line: number): Violation {
  const quorum = quorumOf(driver);
  const nodes = outages.members;
  const down = outages.downSince(write.called);
  const able = possibleHolders(driver, outages, write.called).length;
  const message = `${nameOf(write)} was acknowledged while ${outages.condition('was')}: at most ${able} of ${nodes.length} nodes stored it, and the quorum is ${quorum}`;
  const lines = [...[...down, ...outages.cuts].map((each) => each.line), write.called, line];
  const running = nodes.length - down.filter(({ effect }) => effect === 'stopped').length;
  return referenceWriteRules.admitsLoad(running, quorum, nodes.length)
    ? { property: 'WQ-3', kind: 'too few copies', message, lines }
    : { property: 'WQ-13', kind: 'acknowledged without a quorum', message, lines };
}

/** Judges each acknowledgement by the faults that lasted from its call, and each count of `copies`. */
function checker(driver: Store): Checker {
  return (context) => {
    const [data, outages] = [context.view(Data), context.view(Outages)];
    return (event, line) => {
      const { written } = data;
      if (written?.answer === 'ok') {
        context.checked('WQ-3');
        context.checked('WQ-13');
        if (!canReachQuorum(driver, outages, written.called))
          context.fail(withoutQuorum(driver, outages, written, line));
      } else if (event.type === 'waited' && event.for === 'copies') {
        const missing = missingCopies(outages.members, quorumOf(driver), data, event.since);
        // A node may apply late what it has.
        const message = `${missing} (waited ${seconds(event.ms)})`;
        if (missing) context.suspect({ property: 'WQ-3', kind: 'copies missing', message, isLate: true });
      }
    };
  };
}

/** The fewest nodes without which there is no quorum. The leader is the last to be among them. */
function tooManyOf(driver: Store): readonly string[] {
  return rolesOf(driver).slice(0, driver.nodes.length - quorumOf(driver) + 1);
}

/** A store may acknowledge a few writes ahead of its replicas. The load would use those up before the fault is recorded. */
function idleOutages(driver: Store): readonly StoreGoal[] {
  const tooMany = tooManyOf(driver);
  const situation = situations.unacknowledged;
  const frozen = scenario(
    'freeze-too-many-idle',
    'too many nodes freeze, idle',
    writeStep,
    freeze(...tooMany),
    writeStep,
  );
  const crashed = scenario('crash-too-many-idle', 'too many nodes crash, idle', writeStep, stop(...tooMany), writeStep);
  return [
    { properties: ['WQ-3'], situation, needs: ['freeze'], scenarios: frozen },
    { properties: ['WQ-13'], situation, scenarios: crashed },
  ];
}

/** The goals in which writes go on for a long time without a quorum, but without their properties. */
export function lostQuorum(driver: Store): Record<'frozen' | 'crashed', Omit<StoreGoal, 'properties'>> {
  const tooMany = tooManyOf(driver);
  const situation = situations.unacknowledged;
  return {
    frozen: {
      situation,
      needs: ['freeze'],
      scenarios: scenario('freeze-too-many', 'too many nodes freeze', writers, freeze(...tooMany), patientWrite),
    },
    crashed: {
      situation,
      scenarios: scenario('crash-too-many', 'too many nodes crash', writers, stop(...tooMany), patientWrite),
    },
  };
}

/** A fixed leader refills its followers, so their copies are counted while it is down. */
const leaderCrashes: StoreGoal = {
  properties: ['DU-1', 'WQ-3'],
  situation: situations.leaderCrashed,
  scenarios: scenario(
    'crash-leader-after-write',
    'the leader crashes right after a write',
    writers,
    writeStep,
    stop('leader'),
    countCopies,
  ),
};

/** An acknowledged write is on a quorum. */
export const acknowledgements: StoreCheck = {
  properties: [
    { id: 'WQ-3', subjects: ['quorum'], title: 'an acknowledged write is on a quorum of nodes' },
    { id: 'WQ-13', subjects: ['quorum'], title: 'no write is acknowledged while fewer nodes than the quorum run' },
  ],
  checker,
  goals(driver) {
    const { frozen, crashed } = lostQuorum(driver);
    return [
      ...idleOutages(driver),
      { ...frozen, properties: ['WQ-3'] },
      { ...crashed, properties: ['WQ-13'] },
      ...(replicationOf(driver).fixedLeader !== undefined && driver.nodes.length > 1 ? [leaderCrashes] : []),
    ];
  },
};
