import { type Adapter, type BackendView, backendKinds, type Observation } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { Cluster, Tablets } from '../../../properties/questions/index.ts';

/** A backend that runs again may be blocklisted for a moment, and each connection of its former life may fail once. */
const BACK = { ms: 10_000, refusals: 3 };

/** A frontend keeps a backend that has failed often on its blocklist for so long (`black_host_history_sec`). */
const BLOCKED_MS = 120_000;

/**
 * What a running target can know of a backend that was crashed. `down`: it still counts on it. `dead`: it shows the backend as dead.
 * `back`: the backend runs again, but the target has not used it yet.
 */
type Crashed = { readonly is: 'down' | 'dead' } | { readonly is: 'back'; readonly untilMs: number; refusals: number };

/** What crashes have left behind on a running target, which outlives each scenario. */
interface Aftermath {
  /** By the id of the backend: scenarios that run side by side may give one name to different ones. */
  readonly backends: Map<string, Crashed>;
  /** How much time has passed at least, by the looks of all scenarios. */
  nowMs: number;
}

/** Follows what crashes have left behind, for one scenario on a running target. */
export interface Crashes {
  /** Enters a command, how it ended, and what was seen then. */
  enter(command: Command, outcome: Outcome, seen: Observation): void;
  /** The outcome, or that it is open when the command may have failed only because of a crash that the target does not know of. */
  openIfUnnoticed(command: Command, outcome: Outcome, before: Observation): Outcome;
  /** The scenario is over, and its backends run again. */
  leave(): void;
}

/**
 * A release notices only after several missed heartbeats, 15 to 40 seconds, that a backend is down. Until then it plans loads and
 * queries to it, and these may fail whatever the write quorum is. When the backend is back, refusals stay open until the target has
 * used it, or has had both the time and the attempts for that.
 */
function newCrashes(aftermath: Aftermath): Crashes {
  const { backends } = aftermath;
  const down = new Map<string, string>();
  const startMs = aftermath.nowMs;
  const bringBack = (name: string): void => {
    const id = down.get(name);
    if (id !== undefined) backends.set(id, { is: 'back', untilMs: aftermath.nowMs + BACK.ms, refusals: 0 });
    down.delete(name);
  };
  const leave = (): void => {
    for (const name of down.keys()) bringBack(name);
  };
  const notice = (seen: Observation): void => {
    aftermath.nowMs = Math.max(aftermath.nowMs, startMs + seen.nowMs);
    for (const { id, alive } of seen.backends)
      if (!alive && backends.get(id)?.is === 'down') backends.set(id, { is: 'dead' });
  };
  const mayHinder = (state: Crashed): boolean =>
    state.is === 'back' ? state.refusals < BACK.refusals || aftermath.nowMs < state.untilMs : state.is === 'down';
  return {
    leave,
    enter: (command, outcome, seen) => {
      const crashed = command.do === 'crashBackend' ? Cluster.backendNamed(seen, command.backend) : undefined;
      if (crashed !== undefined) {
        down.set(crashed.name, crashed.id);
        backends.set(crashed.id, { is: 'down' });
      }
      notice(seen);
      if (command.do === 'restartBackend') bringBack(command.backend);
      else if (command.do === 'heal') leave();
      for (const backend of seen.backends)
        if (backends.get(backend.id)?.is === 'back' && isProven(command, outcome, seen, backend))
          backends.delete(backend.id);
    },
    openIfUnnoticed: (command, outcome, before) => {
      notice(before);
      if (outcome.kind !== 'refused' || !backendKinds.includes(command.do)) return outcome;
      if (isBlocked(outcome.message)) noteBlocked(aftermath, command, before);
      const hindering = before.backends.flatMap(({ id }) => backends.get(id) ?? []).filter(mayHinder);
      for (const state of hindering) if (state.is === 'back') state.refusals += 1;
      const isOpen = hindering.length > 0 || isBlocked(outcome.message);
      return isOpen ? { kind: 'indefinite', message: outcome.message } : outcome;
    },
  };
}

/** A frontend says so when it passes a backend by that it could not reach a moment ago (SHOW BACKEND BLACKLIST). */
function isBlocked(message: string): boolean {
  return /\binBlacklist: true\b/.test(message);
}

/** A blocked backend fails loads as well, whose refusals do not say why. It is the one that was read, or else one that is back. */
function noteBlocked({ backends, nowMs }: Aftermath, command: Command, seen: Observation): void {
  for (const { id, name } of seen.backends) {
    const state = backends.get(id);
    const wasRead = state === undefined && command.do === 'readReplica' && command.backend === name;
    if (wasRead || state?.is === 'back') backends.set(id, { is: 'back', untilMs: nowMs + BLOCKED_MS, refusals: 0 });
  }
}

/** Whether the command shows that the target uses the backend again: it was read, or has stored a load. */
function isProven(command: Command, outcome: Outcome, seen: Observation, { id, name }: BackendView): boolean {
  if (command.do === 'readReplica') return command.backend === name && outcome.kind === 'answered';
  if (command.do !== 'load' || outcome.kind !== 'loaded') return false;
  return Cluster.allTablets(seen).some((tablet) => {
    const row = tablet.table === command.table ? Tablets.rowOn(tablet, id) : undefined;
    return (
      row !== undefined &&
      command.partitions.includes(tablet.partition) &&
      Tablets.isComplete(row, tablet.visibleVersion)
    );
  });
}

const left = new WeakMap<Adapter, Aftermath>();

/** For a scenario that begins now: what its own crashes leave behind, and what those of others have. */
export function crashesOn(adapter: Adapter): Crashes {
  const aftermath = left.get(adapter) ?? { backends: new Map(), nowMs: 0 };
  left.set(adapter, aftermath);
  return newCrashes(aftermath);
}
