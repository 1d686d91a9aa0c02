import { copyWith } from '../copyWith.ts';
import { noOrdinals } from '../ordinals.ts';
import type { Outcome } from '../scenario.ts';
import { cancelDecommission } from './backends.ts';
import { makeStatistics } from './balancing/statistics.ts';
import { openState, replicaWith } from './change.ts';
import { freeAllSlots } from './cloneSlots.ts';
import type { Draft } from './draft.ts';
import { done } from './outcomes.ts';
import { revise, reviseReplicas } from './restarts.ts';
import type { Replica, State } from './state.ts';
import { removeUnfinishedCopy } from './tasks.ts';

/**
 * Another FE becomes the leader (R22). Queues, hints, history and what moves have left behind live in the memory of the
 * old one and are gone; what backends still copy for it will be reported to nobody.
 */
export function changeLeader(draft: Draft): Outcome {
  const { state, rules } = draft;
  const former = openState(state);
  const { running } = state;
  state.pending = [];
  state.running = [];
  state.history = [];
  state.scheduled = new Set();
  if (rules.dropsOrphans()) for (const task of running) removeUnfinishedCopy(draft, task);
  state.abandoned = [...state.abandoned, ...running.filter((task) => !task.forgotten)];
  freeAllSlots(draft);
  state.hints = rules.hintsAfterLeaderChange(state.hints);
  state.moved = new Map();
  for (const { id } of state.backends) reviseReplicas(draft, id, (replica) => inherited(draft, replica, former));
  revise(draft, rules.changesWithLeader(state, former));
  if (!rules.keepsDecommissions()) {
    for (const { name, decommissioned } of state.backends) if (decommissioned) cancelDecommission(draft, name);
  }
  if (!rules.newLeaderChecks()) state.suspects = noOrdinals;
  makeStatistics(draft);
  // The new leader has not looked for moves yet, so it must do so even if nothing changes any more.
  state.statistics = copyWith(state.statistics, { seen: undefined });
  draft.changes += 1;
  return done;
}

function inherited({ rules }: Draft, replica: Replica, former: State): Replica | undefined {
  const isForgiven = replica.bad && !rules.keepsBadMarks();
  return rules.replicaOfNewLeader(isForgiven ? replicaWith(replica, { bad: false }) : replica, former);
}
