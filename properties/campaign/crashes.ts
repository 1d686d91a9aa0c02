import { type Adapter, backendKinds, type Observation } from '../../adapters/adapter.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { Cluster, Tablets } from '../judging/index.ts';

/**
 * What a running target can know of a backend that was crashed. `down`: it still counts on it. `dead`: it shows the backend as dead.
 * `back`: the backend runs again, but may still be on the target's blocklist, or refuse the connections of its former life.
 */
type Crashed = 'down' | 'dead' | 'back';

/** Follows what crashes have left behind on a running target. */
export interface Crashes {
  /** Enters a command, how it ended, and what was seen then. */
  enter(command: Command, outcome: Outcome, seen: Observation): void;
  /** The outcome, or that it is open when the command may have failed only because of a crash that the target does not know of. */
  openIfUnnoticed(command: Command, outcome: Outcome, before: Observation): Outcome;
}

/**
 * A release notices only after several missed heartbeats, 15 to 40 seconds, that a backend is down. Until then it plans loads and
 * queries to it, and these may fail whatever the write quorum is.
 */
function newCrashes(): Crashes {
  const states = new Map<string, Crashed>();
  const bringBack = (name: string): void => {
    if (states.has(name)) states.set(name, 'back');
  };
  const noticeDead = ({ backends }: Observation): void => {
    for (const { name, alive } of backends) if (!alive && states.get(name) === 'down') states.set(name, 'dead');
  };
  return {
    enter: (command, outcome, seen) => {
      if (command.do === 'crashBackend') states.set(command.backend, 'down');
      else if (command.do === 'restartBackend') bringBack(command.backend);
      else if (command.do === 'heal') for (const name of states.keys()) bringBack(name);
      noticeDead(seen);
      for (const [name, state] of states)
        if (state === 'back' && isProven(command, outcome, seen, name)) states.delete(name);
    },
    openIfUnnoticed: (command, outcome, before) => {
      noticeDead(before);
      if (outcome.kind !== 'refused' || !backendKinds.includes(command.do)) return outcome;
      const isUnnoticed = [...states.values()].some((state) => state !== 'dead');
      return isUnnoticed || isBlocked(outcome.message) ? { kind: 'indefinite', message: outcome.message } : outcome;
    },
  };
}

/** A frontend says so when it passes a backend by that it could not reach a moment ago (SHOW BACKEND BLACKLIST). */
function isBlocked(message: string): boolean {
  return /\binBlacklist: true\b/.test(message);
}

/** Whether the command shows that the target uses the backend again: it was read, or has stored a load. */
function isProven(command: Command, outcome: Outcome, seen: Observation, name: string): boolean {
  if (command.do === 'readReplica') return command.backend === name && outcome.kind === 'answered';
  const id = Cluster.backendNamed(seen, name)?.id;
  if (command.do !== 'load' || outcome.kind !== 'loaded' || id === undefined) return false;
  return Cluster.allTablets(seen).some((tablet) => {
    const row = tablet.table === command.table ? Tablets.rowOn(tablet, id) : undefined;
    return (
      row !== undefined &&
      command.partitions.includes(tablet.partition) &&
      Tablets.isComplete(row, tablet.visibleVersion)
    );
  });
}

const left = new WeakMap<Adapter, Crashes>();

/** What the crashes of this and earlier scenarios have left behind: a running cluster outlives each of them. */
export function crashesOn(adapter: Adapter): Crashes {
  const crashes = left.get(adapter) ?? newCrashes();
  left.set(adapter, crashes);
  return crashes;
}
