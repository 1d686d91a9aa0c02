import { makeStatistics } from '../balancing/statistics.ts';
import type { Outcome } from '../scenario.ts';
import { freeAllSlots } from '../slots/slots.ts';
import { openState } from './change.ts';
import type { Draft } from './draft.ts';
import { done } from './outcomes.ts';
import { withLoadNews } from './shortcuts/loadNews.ts';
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
  if (draft.planted.dropsOrphans()) for (const task of running) removeUnfinishedCopy(draft, task);
  state.abandoned = [...state.abandoned, ...running.filter((task) => !task.forgotten)];
  freeAllSlots(draft);
  state.hints = rules.hintsAfterLeaderChange(state.hints);
  state.moved = new Map();
  draft.planted.afterLeaderChange?.(draft, former);
  makeStatistics(draft);
  // The new leader has not looked for moves yet, so it must do so even if nothing changes any more.
  state.statistics = withLoadNews(state, true);
  draft.changes += 1;
  return done;
}
