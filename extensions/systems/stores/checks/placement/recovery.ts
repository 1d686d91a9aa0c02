/**
 * Checks that a sharded store finishes its repairs and moves in time. The replicas of a lost node are rebuilt (SC-11),
 * no shard stays short of replicas (SC-24), replicas end up evenly spread (LB-10), and copies resume after a crash
 * (SL-4).
 */

import type { Situation } from '../../../../../engine/search/index.ts';
import type { Checker, Violation } from '../../../history/checker.ts';
import type { Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import type { Sharded } from '../../driver/sharded.ts';
import {
  brokenRepair,
  fitted,
  interrupted,
  joining,
  rebuildsElsewhere,
  refill,
  watchedMove,
} from '../../goals/placementScenarios.ts';
import { shown, situations } from '../../goals/placementSituations.ts';
import type { StoreCheck, StoreGoal } from '../../goals/shorthands.ts';
import { Data } from '../../state/data.ts';
import { isBalanced, isSettled, Layout } from '../../state/layout.ts';
import { Outages } from '../../state/outages.ts';

const kind = 'replicas stay missing';
const missing = {
  property: 'SC-24',
  kind,
  message: 'shards stay short of complete replicas although all nodes are up',
};
const uneven = { property: 'LB-10', kind: 'no convergence', message: 'the replicas do not come to rest evenly spread' };
const stuck = { property: 'SL-4', kind: 'copies do not resume' };

/** Judges each wait for `replicas` and for `balance`. */
function checker(driver: Sharded): Checker {
  return (context) => {
    const [layout, outages, data] = [context.view(Layout), context.view(Outages), context.view(Data)];
    /** The situations of the copies that were interrupted since the cluster last settled, with their lines. */
    const broken = new Map<Situation, readonly number[]>();
    let hadReplicas = false;
    const noteStop = (node: string, line: number): void => {
      hadReplicas = layout.holders.includes(node);
      for (const { shard } of layout.steady.filter(({ from, to }) => from === node || to === node))
        broken.set(situations[layout.placement.degraded.includes(shard) ? 'brokenRepair' : 'brokenMove'], [
          layout.lines.copies,
          line,
        ]);
    };
    const judge = ({ isLate, ms, since }: Waited, usual: Violation, wasBroken: boolean): void => {
      const blamed =
        wasBroken && context.isChecked('SL-4')
          ? { ...stuck, message: `after a crash during a copy, ${usual.message}` }
          : usual;
      context.checked(blamed.property);
      if (!isLate) return;
      const thrown = data.thrownBy('placement') + data.thrownBy('copies');
      const state = thrown
        ? 'the store no longer tells where its replicas are'
        : `${blamed.message}: ${layout.placement.counts}`;
      const message = `${state} (waited ${seconds(ms)}${thrown})`;
      context.suspect({
        ...blamed,
        ...(thrown && { kind: 'replicas cannot be listed' }),
        message,
        isLate,
        lines: [since, layout.lines.placement],
      });
    };
    const judgeRepairs = (wait: Waited, [lost] = outages.all): void => {
      const message = `the replicas of the lost node ${lost?.node} are not rebuilt on other nodes`;
      judge(wait, lost ? { property: 'SC-11', kind, message } : missing, !lost && broken.size > 0);
      if (lost && hadReplicas && layout.placement.isComplete)
        shown(context, situations.rebuilt, lost.line, layout.lines.placement);
    };
    const judgeMoves = (wait: Waited): void => {
      const { empty, lines } = layout;
      const dead = layout.nodes.find((node) => outages.exited.has(node) && !layout.holders.includes(node));
      if (dead) {
        context.suspect({ ...missing, kind: 'node stays down', message: `${dead} has ended by itself`, isLate: true });
        return;
      }
      // Only a cluster that was seen to move replicas can be blamed for not resuming.
      judge(wait, layout.placement.isComplete ? uneven : missing, broken.has(situations.brokenMove));
      for (const [situation, cited] of broken) shown(context, situation, ...cited, lines.placement);
      if (empty && isBalanced(driver, layout) && layout.holders.includes(empty.node))
        shown(context, situations.evened, empty.line, lines.placement);
    };
    return (event, line) => {
      if (isSettled(event) || layout.isUnreliable) broken.clear();
      else if (event.type === 'fault' && event.edge === 'begins') noteStop(event.nodes[0] ?? '', line);
      if (event.type !== 'waited') return;
      if (event.for === 'replicas') judgeRepairs(event);
      else if (event.for === 'balance' && outages.isFaultless) judgeMoves(event);
    };
  };
}

function goals(driver: Sharded): readonly StoreGoal<Sharded>[] {
  const { scenario, method } = joining(driver);
  const rebuilt: StoreGoal<Sharded> = {
    properties: ['SC-11'],
    situation: situations.rebuilt,
    needs: ['replace'],
    scenarios: [fitted(refill, driver)],
  };
  const brokenMove = {
    ...watchedMove(driver, 'SL-4'),
    situation: situations.brokenMove,
    scenarios: [interrupted('interrupted-move', 'a move is interrupted', scenario)],
  };
  return [
    ...(rebuildsElsewhere(driver, driver.nodes.length) ? [rebuilt] : []),
    { properties: ['LB-10'], situation: situations.evened, needs: [method], scenarios: [fitted(scenario, driver)] },
    ...(driver.notPromised?.['LB-10'] === undefined ? [brokenMove] : []),
    {
      properties: ['SL-4'],
      situation: situations.brokenRepair,
      needs: ['copies', 'throttle', 'replace'],
      scenarios: [brokenRepair],
    },
  ];
}

/** Repairs and moves come to their end. Where a shard stays short although all nodes run, it reports SC-24 of `contents.ts`. */
export const recovery: StoreCheck<Sharded> = {
  properties: [
    {
      id: 'SC-11',
      title: 'the replicas of a lost node are rebuilt on nodes that lack the shard',
      subjects: ['clones'],
    },
    { id: 'SL-4', title: 'copies resume after a crash has interrupted them', subjects: ['slots'] },
    { id: 'LB-10', title: 'replicas move until they are evenly spread', subjects: ['balancing'] },
  ],
  checker,
  goals,
  exemption: (driver, property) =>
    property === 'SC-11' && !rebuildsElsewhere(driver, driver.nodes.length)
      ? { status: 'not applicable', reason: 'every node has every shard' }
      : undefined,
};
