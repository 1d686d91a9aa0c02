import { nextStatisticsMs, refreshStatistics } from '../balancing/balance.ts';
import { nextReportMs, progressClones } from '../clones/running.ts';
import { hasOtherSlots, takeOverSlots } from '../slots/slots.ts';
import { isCommitted } from '../writeQuorum/counting.ts';
import { publishCommitted } from '../writeQuorum/publication.ts';
import { abortExpired, nextExpiryMs } from '../writeQuorum/timeouts.ts';
import { canDismiss, dismissEmptied, hasNews, heartbeat } from './backends.ts';
import { checkTablets, hasToCheck } from './checker.ts';
import type { Draft } from './draft.ts';
import { dropOldHints } from './hints.ts';
import { nextAgingMs, scheduleTasks } from './scheduler.ts';

const never = Number.POSITIVE_INFINITY;

/** Lets virtual time pass; moments at which nothing can happen are skipped. */
export function advance(draft: Draft, durationMs: number): void {
  draft.planted.beforeWait?.(draft);
  const endMs = draft.state.nowMs + durationMs;
  // What waited before may be able to go on now, so the first round is never skipped.
  let mayGoOn = true;
  for (let nextMs = nextEventMs(draft, mayGoOn); nextMs <= endMs; nextMs = nextEventMs(draft, mayGoOn)) {
    const before = draft.changes;
    draft.state.nowMs = nextMs;
    tick(draft, mayGoOn);
    mayGoOn = draft.changes !== before;
  }
  draft.state.nowMs = endMs;
  if (draft.state.hints.length > 0) dropOldHints(draft);
}

/** What is due at this moment, in the order in which the FE's daemons depend on each other. */
function tick(draft: Draft, mayGoOn: boolean): void {
  const { nowMs, config } = draft.state;
  const before = draft.changes;
  if (nowMs % config.heartbeatIntervalMs === 0 && hasNews(draft)) heartbeat(draft);
  abortExpired(draft);
  if (draft.state.loads.length > 0 && (mayGoOn || draft.changes !== before)) publishCommitted(draft);
  if (draft.state.running.length > 0 || draft.state.abandoned.length > 0) progressClones(draft);
  if (nowMs % config.checkerIntervalMs === 0 && hasToCheck(draft.state)) checkTablets(draft);
  if (nowMs % config.statisticsIntervalMs === 0 && canDismiss(draft)) dismissEmptied(draft);
  if (draft.planted.updatesSlotsFirst()) takeOverSlots(draft);
  const isRefreshed = nextStatisticsMs(draft) <= nowMs;
  if (mayGoOn || draft.changes !== before || nextAgingMs(draft) <= nowMs) scheduleTasks(draft);
  takeOverSlots(draft);
  if (isRefreshed && nowMs % config.schedulerIntervalMs === 0) refreshStatistics(draft);
  else draft.planted.betweenStatistics?.(draft);
}

/** When something can happen next: tasks and loads that could not go on wait until anything else has changed. */
function nextEventMs(draft: Draft, mayGoOn: boolean): number {
  const { nowMs, config } = draft.state;
  if ((mayGoOn && isBusy(draft)) || hasOtherSlots(draft.state)) return after(nowMs, config.schedulerIntervalMs);
  const heartbeatMs = hasNews(draft) ? after(nowMs, config.heartbeatIntervalMs) : never;
  const dismissalMs = canDismiss(draft) ? after(nowMs, config.statisticsIntervalMs) : never;
  const checkerMs = hasToCheck(draft.state) ? after(nowMs, config.checkerIntervalMs) : never;
  const taskMs = Math.min(nextReportMs(draft), nextAgingMs(draft), nextExpiryMs(draft));
  const schedulerMs =
    taskMs === never
      ? never
      : Math.max(ceiling(taskMs, config.schedulerIntervalMs), after(nowMs, config.schedulerIntervalMs));
  return Math.min(heartbeatMs, dismissalMs, checkerMs, schedulerMs, statisticsMs(draft));
}

function statisticsMs(draft: Draft): number {
  const { nowMs, config } = draft.state;
  const nextMs = nextStatisticsMs(draft);
  return nextMs === never
    ? never
    : Math.max(ceiling(nextMs, config.schedulerIntervalMs), after(nowMs, config.schedulerIntervalMs));
}

function isBusy(draft: Draft): boolean {
  const { pending, running, abandoned, loads } = draft.state;
  if (pending.length > 0 || running.length > 0 || abandoned.length > 0) return true;
  return loads.some(isCommitted);
}

function after(nowMs: number, intervalMs: number): number {
  return (Math.floor(nowMs / intervalMs) + 1) * intervalMs;
}

function ceiling(ms: number, intervalMs: number): number {
  return Math.ceil(ms / intervalMs) * intervalMs;
}
