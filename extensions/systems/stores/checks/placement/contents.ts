/**
 * Checks in the history of a sharded store that, once faults are over, the store takes writes again, and that the
 * replicas which it lists as complete hold all acknowledged writes (SC-24).
 */

import { countOf } from '../../../../../model/util/lists.ts';
import { counted } from '../../../../../model/util/words.ts';
import type { Checker, Violation } from '../../../history/checker.ts';
import type { HistoryEvent, Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import type { Sharded } from '../../driver/sharded.ts';
import { outage, type ShardCheck, type ShardGoal } from '../../goals/placementScenarios.ts';
import { situations } from '../../goals/placementSituations.ts';
import { Data } from '../../state/data.ts';
import { type Dataset, nameOf, type Write } from '../../state/dataset.ts';
import { isSettled, Layout } from '../../state/layout.ts';
import { keys } from '../../workloads/keys.ts';
import { linesOf } from '../durability.ts';

const property = 'SC-24';

/** The writes before a line that too few nodes show, or whose key one still has with an older value. */
export function shortfallIn(set: Dataset, driver: Sharded, layout: Layout, since: number): readonly Write[] {
  if (driver.readNode === undefined || !layout.placement.isComplete) return [];
  const copies = layout.holders.map((node) => set.copy(node));
  const isShort = (write: Write): boolean =>
    countOf(copies, (copy) => copy.shows(write)) < driver.replicas ||
    copies.some((copy) => copy.held.has(write.key) && !copy.shows(write));
  return set.due.filter((write) => set.lastDue(write.key, since) === write && isShort(write));
}

function shortfallOf(write: Write, set: Dataset, { holders }: Layout): Violation {
  const copies = holders.map((node) => set.copy(node));
  const proof = { property, lines: [...linesOf([write]), ...copies.map(({ answered }) => answered)] };
  const old = copies.find((copy) => copy.held.has(write.key) && !copy.shows(write));
  if (old !== undefined) {
    const kind = write.item === undefined ? 'replica keeps a deleted key' : 'replica keeps an old value';
    return { ...proof, kind, message: `${old.node} has ${old.held.get(write.key)?.item} after ${nameOf(write)}` };
  }
  const nodes = counted(
    countOf(copies, (copy) => copy.shows(write)),
    'node',
  );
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
      const isFresh = held.every(({ atMs }) => wait.atMs - atMs < context.header.settleMs / 2);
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

/** Judges each wait for `service`, and for a whole `batch` on a store that has taken one before. */
const service: Checker = (context) => {
  const data = context.view(Data);
  let batch = 0;
  return (event, line) => {
    if (event.type === 'observed' && event.what === 'batch') batch = line;
    if (event.type !== 'waited') return;
    const cause = `${seconds(event.ms)}, although all nodes were started${data.thrownBy('write')}`;
    const late = { property, kind: 'no write succeeds', message: `no write is acknowledged in ${cause}`, isLate: true };
    if (event.for === 'batch' && batch > 0 && batch <= event.since)
      context.suspect({
        ...late,
        kind: 'some writes stay refused',
        message: `some writes are still refused after ${cause}`,
      });
    if (data.hasWrittenSince(event.since)) return;
    if (event.for === 'service overdue') context.suspect(late);
    else if (event.for === 'service') context.fail({ ...late, kind: 'never serves again', isLate: false });
  };
};

function goals(driver: Sharded): readonly ShardGoal[] {
  const ofKeys = keys.needs.every((name) => driver[name]) ? [situations.gotDeletion, situations.gotOverwrite] : [];
  const proof = driver.readNode ? [situations.gotWrite, ...ofKeys] : [];
  return [{ properties: [property], situation: situations.caughtUp, proof, scenarios: [outage] }];
}

/** Once faults are over, the store takes writes, and its replicas have all of them. */
export const contents: ShardCheck = {
  properties: [
    {
      id: property,
      title: 'once faults are over, every shard has all its replicas with all writes',
      subjects: ['clones'],
    },
  ],
  checker: (driver) => (context) => {
    const followers = [service(context), replicaContents(driver)(context)];
    return (event, line, call) => {
      for (const follow of followers) follow(event, line, call);
    };
  },
  goals,
};
