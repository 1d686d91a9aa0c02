import type { Command } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  excuses,
  Faults,
  Limits,
  Loads,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/** A backend that is shown alive may have missed all but the last of so many heartbeats. */
const HEARTBEATS = 4;
/** The lists of tasks show whole seconds. */
const PRECISION_MS = 1_000;

/** That a backend may be away for a while, as for a restart, without being given up (R06, R08; health.md). */
export const toleranceProperties: readonly Property[] = [
  {
    id: 'CK-15',
    title: 'no replica is replaced while its backend has been down for less than the tolerated time',
    clauses: ['R06', 'R08'],
    basis: declarable(
      convention('TabletChecker', 'a silent backend keeps its replicas until its tolerance is over'),
      'tablet_sched_be_down_tolerate_time_s',
    ),
    level: 'should',
    suite: 'replication',
    needs: ['advance', 'crashBackend'],
    appliesTo: ({ backendDownToleranceMs }) => backendDownToleranceMs > 0,
    form: 'eventually',
    start: watchSilence,
  },
];

/** A crash, and the tablets that lack nothing but their replica on that backend. */
interface Silence {
  readonly backend: string;
  readonly sinceMs: number;
  readonly tabletIds: Set<string>;
}

/** A silence is followed until anything else happens to a backend or to the cluster. */
function watchSilence(): Watcher {
  let silence: Silence | undefined;
  let lastDownMs = Number.NEGATIVE_INFINITY;
  return (step, say) => {
    const { command, outcome, ledger, after } = step;
    if (command.do === 'crashBackend' && outcome.kind === 'done')
      silence = mayReplaceSooner(say, step, lastDownMs) ? undefined : silenceOf(step, command.backend);
    else if (silence !== undefined && endsSilence(say, step)) silence = undefined;
    if (ledger.crashed.size > 0 || command.do === 'crashBackend') lastDownMs = after.nowMs;
    if (silence !== undefined && silence.tabletIds.size > 0) judgeSilence(step, say, silence);
  };
}

const endsSilence = excuses<[Step]>({
  'the cluster has changed during the silence': ({ command }) => !concernsOneTable(command) && !Faults.isQuiet(command),
});

function concernsOneTable(command: Command): boolean {
  return 'table' in command && !('backend' in command);
}

function silenceOf({ before, ledger }: Step, backend: string): Silence {
  const id = Cluster.backendNamed(before, backend)?.id ?? '';
  const sound = Cluster.allTablets(before).filter(
    (tablet) =>
      Tablets.rowOn(tablet, id) !== undefined &&
      Tablets.isHealthy(tablet, before) &&
      !before.scheduled.includes(tablet.tabletId) &&
      !before.backends.some(({ name }) => Faults.mayBeLost(ledger, tablet, name)),
  );
  return { backend, sinceMs: before.nowMs, tabletIds: new Set(sound.map(({ tabletId }) => tabletId)) };
}

/** Why a repair after this crash could be right. */
const mayReplaceSooner = excuses<[step: Step, lastDownMs: number]>({
  'the tolerance is no longer than it takes to notice a crash': (step) => surelyToleratedMs(step) <= 0,
  'a new leader may not have heard of the backend': ({ ledger, before, profile }) =>
    before.nowMs - (ledger.residue?.electedMs ?? Number.NEGATIVE_INFINITY) <= profile.heartbeatIntervalMs,
  'a fault is in force': ({ ledger }) => !Faults.areNone(ledger),
  'a load is unfinished': Loads.areUnfinished,
  'a backend may not have been heard since its restart': (step, lastDownMs) =>
    step.before.nowMs - lastDownMs <= Limits.startMs(step),
});

/** The tolerance counts from the last heartbeat, which came before the crash. */
function surelyToleratedMs({ ledger, profile }: Step): number {
  return Limits.toleranceMs(ledger, profile) - HEARTBEATS * profile.heartbeatIntervalMs;
}

function judgeSilence(step: Step, say: Say, { backend, sinceMs, tabletIds }: Silence): void {
  const { command, before, after, profile } = step;
  // Loads and statements give a tablet other reasons for a repair.
  const touched = 'table' in command && !Faults.isQuiet(command) ? command.table : undefined;
  for (const { table, tabletId } of touched === undefined ? [] : Cluster.allTablets(before))
    if (table === touched) tabletIds.delete(tabletId);
  const tasks = Tasks.allIn(after).filter(({ TabletId }) => tabletIds.has(TabletId));
  // So does a move.
  for (const { Type, TabletId } of tasks) if (Type === 'BALANCE') tabletIds.delete(TabletId);
  const isSilent = Cluster.backendNamed(after, backend)?.alive === false;
  if (tabletIds.size === 0 || !isSilent) return;
  if (after.nowMs - sinceMs > HEARTBEATS * profile.heartbeatIntervalMs + profile.checkerIntervalMs) say.exercised();
  const silentMs = ({ Create }: TaskRow): number => (Create ?? Number.POSITIVE_INFINITY) + PRECISION_MS - sinceMs;
  const early = tasks.find(
    (task) => tabletIds.has(task.TabletId) && Tasks.addsReplica(task) && silentMs(task) <= surelyToleratedMs(step),
  );
  if (early === undefined) return;
  const tolerated = `${Limits.toleranceMs(step.ledger, profile) / 1000} s are tolerated`;
  about(say, early).violated(
    'replaced too soon',
    `tablet ${early.TabletId} was queued for a new replica within ${Math.ceil(silentMs(early) / 1000)} s of the crash of ${backend}, but ${tolerated}`,
  );
}
