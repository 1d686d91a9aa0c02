/**
 * Checks in the history of a sharded store that, once faults are over, the store takes writes again, and that the
 * replicas which it lists as complete hold all acknowledged writes (SC-24).
 */

import { counted } from '../../../../../model/util/words.ts';
import { durations } from '../../../../host/durations.ts';
import type { Checker, Violation } from '../../../history/checker.ts';
import type { HistoryEvent, Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import type { Sharded } from '../../driver/sharded.ts';
import { outage } from '../../goals/placementScenarios.ts';
import { situations } from '../../goals/placementSituations.ts';
import type { StoreCheck, StoreGoal } from '../../goals/shorthands.ts';
import { countWith, shortfallIn } from '../../state/copies.ts';
import { Data } from '../../state/data.ts';
import { type Dataset, nameOf, type Write } from '../../state/dataset.ts';
import { isSettled, Layout } from '../../state/layout.ts';
import { keys } from '../../workloads/keys.ts';
import { linesOf } from '../durability.ts';
import { servesAgain } from '../service.ts';

const property = 'SC-24';

function shortfallOf(write: Write, set: Dataset, { holders }: Layout): Violation {
  const copies = holders.map((node) => set.copy(node));
  const proof = { property, lines: [...linesOf([write]), ...copies.map(({ answered }) => answered)] };
  const old = copies.find((copy) => copy.held.has(write.key) && !copy.shows(write));
  if (old !== undefined) {
    const kind = write.item === undefined ? 'replica keeps a deleted key' : 'replica keeps an old value';
    return { ...proof, kind, message: `${old.node} has ${old.held.get(write.key)?.item} after ${nameOf(write)}` };
  }
  const nodes = counted(countWith(write, copies), 'node');
  return {
    ...proof,
    kind: 'complete replica lacks writes',
    message: `the acknowledged ${nameOf(write)} is on ${nodes}`,
  };
}

/** Judges the copies of the nodes at each wait for `contents`, and with a node lost for `rebuilt contents`. */
function replicaContents(driver: Sharded): Checker {
  return (context) => {
    const [data, layout] = [context.view(Data), context.view(Layout)];
    /** The line before the whole batch of writes that has followed the last fault. */
    let batch = 0;
    const judge = (set: Dataset, wait: Waited & HistoryEvent): void => {
      const held = (driver.readNode ? layout.holders : []).map((node) => set.copy(node));
      const waited = `(waited ${seconds(wait.ms)})`;
      const silent = [...held, ...(wait.for === 'rebuilt contents' ? [set.copy()] : [])].find(
        ({ called }) => called <= wait.since,
      );
      if (silent !== undefined) {
        const method = set.workload.readMethod(silent.node);
        const message = `${method}(${silent.node ?? ''}) fails on complete replicas ${waited}${data.thrownBy(method, silent.node)}`;
        context.suspect({
          property: silent.node ? property : 'DU-1',
          kind: 'replica cannot be read',
          message,
          isLate: true,
        });
        return;
      }
      const short = shortfallIn(set, driver, layout, wait.since);
      if (short[0] === undefined) return;
      const found = shortfallOf(short[0], set, layout);
      const message = `all replicas are listed as complete, but ${found.message} ${waited}`;
      // Replicas that have the whole last batch but lack an older write are not catching up: they have lost it.
      const isFresh = held.every(({ atMs }) => wait.atMs - atMs < durations.waits.freshReadMs(context.header.settleMs));
      const isLost =
        isSettled(wait) && wait.isLate && isFresh && layout.isAtRest && short.every(({ called }) => called < batch);
      if (isLost) context.fail({ ...found, message });
      else context.suspect({ ...found, message, isLate: true });
    };
    return (event) => {
      if (event.type === 'fault') batch = 0;
      else if (event.type === 'observed' && event.what === 'batch') batch = Number(event.value);
      if (event.type !== 'waited' || !event.for.includes('contents')) return;
      context.checked(property);
      for (const set of data.sets) judge(set, event);
    };
  };
}

function goals(driver: Sharded): readonly StoreGoal<Sharded>[] {
  const ofKeys = keys.needs.every((name) => driver[name]) ? [situations.gotDeletion, situations.gotOverwrite] : [];
  const proof = driver.readNode ? [situations.gotWrite, ...ofKeys] : [];
  return [{ properties: [property], situation: situations.caughtUp, proof, scenarios: [outage] }];
}

/** Once faults are over, the store takes writes, and its replicas have all of them. */
export const contents: StoreCheck<Sharded> = {
  properties: [
    {
      id: property,
      title: 'once faults are over, every shard has all its replicas with all writes',
      subjects: ['clones'],
    },
  ],
  checker: (driver) => (context) => {
    const followers = [servesAgain(property)(context), replicaContents(driver)(context)];
    return (event, line, call) => {
      for (const follow of followers) follow(event, line, call);
    };
  },
  goals,
};
