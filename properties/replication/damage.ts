import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import { allEffects, effects, hasEffectThat, isSwitchKind } from '../../model/commands/switches.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  excuses,
  Faults,
  factsOfStaleMark,
  implied,
  Limits,
  type Property,
  type Say,
  type Step,
  settleBoundMs,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { recoveries } from './recoveries.ts';

/** Properties of damage that nobody has caused (R06). */
export const damageProperties: readonly Property[] = [
  {
    id: 'DU-3',
    title: 'no backend dies, no disk goes offline and no replica turns bad unless a fault was injected there',
    clauses: ['R06'],
    level: 'should',
    suite: 'replication',
    needs: ['exclusive'],
    basis: implied(
      'Automatic replica repair',
      'replicas fail when backends crash or loads fail; a system that breaks them by itself does not keep them available',
    ),
    basisOfKinds: {
      'replica stays bad': convention(
        'ReportHandler',
        'a report of a whole replica takes back the bad mark of an earlier one',
      ),
    },
    witness: recoveries,
    form: 'eventually',
    start: watchDamage,
  },
];

/** What the kit has done to backends, by their names. */
interface Harm {
  /** When each last had a fault, or one of its replicas had. */
  readonly latestMs: Map<string, number>;
  /** Those whose process may have ended with a disk, and that nobody has started with all disks in order since. */
  readonly stoppedByDisk: Set<string>;
  /** Until when each had a reason to be dead, or not to be known as alive yet. */
  readonly excusedUntilMs: Map<string, number>;
  /** When each had a disk replaced, or was last started or silent since. */
  readonly replacedMs: Map<string, number>;
}

function watchDamage(): Watcher {
  const harm: Harm = {
    latestMs: new Map(),
    stoppedByDisk: new Set(),
    excusedUntilMs: new Map(),
    replacedMs: new Map(),
  };
  return (step, say) => {
    const { before, after } = step;
    noteHarm(step, harm);
    noteReplacement(step, harm);
    const hasNews = before.nowMs !== after.nowMs || before.backends !== after.backends || after.touched.length > 0;
    if (!hasNews) return;
    for (const backend of cases(say, after.backends)) judgeBackend(step, say, harm, backend);
    for (const index of after.touched)
      judgeReplicas(step, say, harm, at(before.tablets, index), at(after.tablets, index));
  };
}

const harmful = allEffects.filter((effect) => effects[effect].isHarmful);

/** Whether it is done to a backend without touching its data. */
function isHarmless(kind: CommandKind): boolean {
  return kind === 'addBackend' || (isSwitchKind(kind) && !hasEffectThat('isHarmful', kind));
}

function noteHarm({ command, ledger, before, after, index, isRunning }: Step, harm: Harm): void {
  const { latestMs, stoppedByDisk, excusedUntilMs } = harm;
  const untilMs = after.nowMs + Limits.startMs({ isRunning });
  // What was dead before the scenario began is not its business.
  for (const { name, alive } of index <= 0 ? before.backends : [])
    if (!alive) excusedUntilMs.set(name, Number.POSITIVE_INFINITY);
  const excuse = (name: string): void => {
    excusedUntilMs.set(name, Math.max(untilMs, excusedUntilMs.get(name) ?? 0));
  };
  if ('backend' in command && command.do !== 'readReplica') {
    excuse(command.backend);
    if (!isHarmless(command.do)) latestMs.set(command.backend, after.nowMs);
  }
  for (const faulty of Faults.areNone(ledger)
    ? []
    : [ledger.crashed, ...harmful.map((each) => Faults.where(ledger, each))])
    for (const name of faulty) latestMs.set(name, after.nowMs);
  // A new leader has had no heartbeat yet.
  if (command.do === 'changeLeader') for (const { name } of after.backends) excuse(name);
  // On a running cluster any fault may be made by holding up the process.
  for (const faulty of isRunning === true ? Faults.inForce(ledger) : [ledger.crashed]) faulty.forEach(excuse);
  if (command.do === 'failDisk') stoppedByDisk.add(command.backend);
  if (command.do === 'restartBackend' && !hasSpoiledDisk(ledger, command.backend))
    stoppedByDisk.delete(command.backend);
}

/** Only a backend that runs tells its leader of a new disk. */
function noteReplacement({ command, outcome, after, ledger }: Step, { replacedMs }: Harm): void {
  if (command.do === 'replaceDisk' && outcome.kind === 'done') replacedMs.set(command.backend, after.nowMs);
  if (command.do === 'failDisk') replacedMs.delete(command.backend);
  for (const name of replacedMs.keys()) {
    const isHeard = Cluster.backendNamed(after, name)?.alive === true && !ledger.crashed.has(name);
    if (!isHeard || ['changeLeader', 'restartBackend', 'heal'].includes(command.do)) replacedMs.set(name, after.nowMs);
  }
}

function hasSpoiledDisk({ spoiledBytes }: Step['ledger'], name: string): boolean {
  return [...(spoiledBytes ?? [])].some(([disk, bytes]) => bytes > 0 && disk.startsWith(`${name}/`));
}

/** Why a backend may be dead. */
const mayBeDead = excuses<[step: Step, harm: Harm, name: string]>({
  'the backend was stopped, or may still be starting': ({ after }, { excusedUntilMs }, name) =>
    after.nowMs <= (excusedUntilMs.get(name) ?? -1),
  'the process may have ended with its disk': (_, { stoppedByDisk }, name) => stoppedByDisk.has(name),
});

/** Why a disk or a replica of a backend may show damage. What was done to it shows within the time that a repair may take. */
const mayShowDamage = excuses<[step: Step, harm: Harm, name: string]>({
  'a disk of the backend has failed or was filled': ({ ledger }, _, name) => hasSpoiledDisk(ledger, name),
  'the backend was harmed a while ago': (step, { latestMs }, name) =>
    step.before.nowMs - (latestMs.get(name) ?? Number.NEGATIVE_INFINITY) <= settleBoundMs(step),
});

function judgeBackend(step: Step, say: Say, harm: Harm, backend: BackendView): void {
  const { excusedUntilMs } = harm;
  const { before, after, isRunning } = step;
  const { name, id, alive } = backend;
  const was = before.backends === after.backends ? backend : Cluster.backendWithId(before, id);
  if (was !== backend && alive) judgeDisks(step, say, harm, was, backend);
  if (alive) judgeReplacedDisks(step, say, harm, backend);
  if (isRunning === true && !alive && was?.alive === true)
    excusedUntilMs.set(name, Math.max(after.nowMs + Limits.startMs(step), excusedUntilMs.get(name) ?? 0));
  if (mayBeDead(say, step, harm, name)) return;
  say.exercised();
  if (!alive)
    about(say, backend).violated(
      'backend died by itself',
      `${name} is dead, although nobody has stopped it, or it was started again`,
    );
}

function judgeDisks(
  step: Step,
  say: Say,
  harm: Harm,
  was: BackendView | undefined,
  { id, name, disks }: BackendView,
): void {
  for (const { pathHash, online } of disks) {
    const wentOffline = !online && was?.disks.some((disk) => disk.pathHash === pathHash && disk.online) === true;
    if (wentOffline && !mayShowDamage(say, step, harm, name))
      about(say, { backend: id, path: pathHash }).violated(
        'disk lost by itself',
        `path ${pathHash} of ${name} is offline, although nobody has harmed it`,
      );
  }
}

/** Real backends report their disks once a minute. Those that the kit plays do so at once. */
const REPORTED_MS = 8_000;

function judgeReplacedDisks(step: Step, say: Say, { replacedMs }: Harm, { id, name, disks }: BackendView): void {
  const sinceMs = replacedMs.get(name);
  const offline = sinceMs === undefined ? undefined : disks.find(({ online }) => !online);
  if (offline === undefined || hasSpoiledDisk(step.ledger, name)) return;
  const waitedMs = step.after.nowMs - (sinceMs ?? 0);
  if (waitedMs > (step.after.witnessed === undefined ? settleBoundMs(step) : REPORTED_MS))
    about(say, { backend: id, path: offline.pathHash }).violated(
      'disk stays offline',
      `path ${offline.pathHash} of ${name} is offline ${waitedMs / 1000} s after it was replaced`,
    );
}

const mayBeBad = excuses<[Step, TabletView, BackendView]>({
  'its backend is down': (_step, _tablet, { alive }) => !alive,
  'the data of the replica was destroyed': ({ ledger }, tablet, { name }) => Faults.mayBeLost(ledger, tablet, name),
});

function judgeReplicas(step: Step, say: Say, harm: Harm, was?: TabletView, is?: TabletView): void {
  if (was === undefined || is === undefined) return;
  for (const row of is.replicas) {
    const isOldMark = step.command.do === 'changeLeader' && step.ledger.residue?.unmarked.has(row.ReplicaId) === true;
    const backend = hasTurnedBad(was, row) && !isOldMark ? Cluster.backendWithId(step.after, row.BackendId) : undefined;
    if (backend !== undefined && !mayBeBad(say, step, is, backend) && !mayShowDamage(say, step, harm, backend.name))
      about(say, { tablet: is.tabletId, backend: backend.id }).violated(
        'replica bad by itself',
        `the replica of ${Tablets.describe(is)} on ${backend.name} is bad, although nobody has harmed it`,
        factsOfStaleMark(step, is),
      );
  }
}

/** Whether a replica is newly bad although it was sound before, or has been made or brought up to date since. */
function hasTurnedBad(was: TabletView, row: ReplicaStatusRow): boolean {
  if (!Tablets.isBad(row)) return false;
  const earlier = Tablets.rowWithId(was, row.ReplicaId);
  if (earlier !== undefined && Tablets.isBad(earlier)) return false;
  if (earlier !== undefined && Tablets.isComplete(earlier, was.visibleVersion)) return earlier.Status === 'OK';
  return Tablets.isComplete({ ...row, IsBad: 'false' }, was.visibleVersion);
}
