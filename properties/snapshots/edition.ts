import type { Command } from '../../model/scenario.ts';
import { lengthMsOf, type SnapshotInterval } from '../../model/snapshot/interval.ts';
import type { SharedDataView, VolumeView } from '../../model/views/sharedData.ts';
import {
  excuses,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { isSeenThroughout, leaderAnswers, staysOn } from './conditions.ts';
import { faultyStore, isUnsettled } from './excuses.ts';
import { watchStatus } from './status.ts';

const described = { of: 'sharedData', edition: '4.0', level: 'must', suite: 'snapshot', form: 'eventually' } as const;

const BUILT_IN = 'builtin_storage_volume';
const INTERVAL = 'automated_cluster_snapshot_interval_seconds';

/** What the edition 4.0 adds about intervals, the status and the built-in volume (S17 to S20). */
export const editionProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SJ-18',
    title: 'the interval that ON or ADMIN ALTER names is in force until OFF, and without one that of the configuration',
    clauses: ['S17', 'S18'],
    basis: stated(
      'Automated cluster snapshot',
      'ON and ADMIN ALTER take a positive number of one of five units; without that the configuration decides, by default 600 seconds',
      'S17',
      'S18',
    ),
    needs: ['alterSnapshotInterval'],
    start: watchInterval,
  },
  {
    ...described,
    id: 'SN-22',
    title: 'ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT tells the switch, the interval, the volume and the times as they are',
    clauses: ['S19'],
    basis: stated(
      'Automated cluster snapshot',
      'the statement shows whether the feature is on, its interval and volume, and the times of the last and the next snapshot',
      'S19',
    ),
    needs: ['showSnapshotStatus'],
    start: watchStatus,
  },
  {
    ...described,
    id: 'SN-23',
    title:
      'switching snapshots on without naming a volume uses the built-in volume, not the default one, and is refused if the built-in volume was dropped',
    clauses: ['S20'],
    basis: stated(
      'Automated cluster snapshot',
      'without a name the built-in volume is used, and the statement fails where there is none',
      'S20',
    ),
    needs: [],
    start: watchBuiltIn,
  },
];

function namedIn(command: Command): SnapshotInterval | undefined {
  return command.do === 'enableSnapshots' || command.do === 'alterSnapshotInterval' ? command.interval : undefined;
}

function watchInterval(): Watcher<SharedDataStep> {
  let configuredMs: number | undefined;
  return (step, say) => {
    const { command, outcome, before, story, profile } = step;
    if (step.index === 0 && before.intervalMs !== profile.snapshotIntervalMs)
      say.violated('wrong default', `nobody has set the interval, but it is ${before.intervalMs / 1000} s`);
    if (story.automation.state === 'off') configuredMs = before.intervalMs;
    if (command.do === 'setConfig' && command.name === INTERVAL && outcome.kind === 'done')
      configuredMs = Number(command.value) * 1000;
    // An FE that starts has the configuration of its own file.
    if (!isSeenThroughout(step) || command.do === 'changeLeader') configuredMs = undefined;
    if (!leaderAnswers(step) || isUnsettled(say, step)) return;
    judgeAcceptance(step, say);
    if (staysOn(step) || isSwitchedOn(step)) judgeInForce(step, say, expectedIntervalMs(step, configuredMs));
  };
}

function isSwitchedOn({ command, outcome }: SharedDataStep): boolean {
  return command.do === 'enableSnapshots' && outcome.kind === 'done';
}

function judgeInForce({ command, after }: SharedDataStep, say: Say, expectedMs: number | undefined): void {
  if (expectedMs === undefined) return void say.skipped?.('which interval holds is left open');
  if (namedIn(command) !== undefined) say.exercised();
  if (after.intervalMs !== expectedMs)
    say.violated(
      'another interval in force',
      `the interval must be ${expectedMs / 1000} s, but is ${after.intervalMs / 1000} s`,
    );
}

const mayRefuseInterval = excuses<[SharedDataStep]>(faultyStore);

/** SN-11 judges whether an ON with a right interval is accepted. */
function judgeAcceptance(step: SharedDataStep, say: Say): void {
  const { command, outcome, story } = step;
  const named = namedIn(command);
  if (named === undefined || !step.before.isUp) return;
  const told = `INTERVAL ${named.value} ${named.unit}`;
  if (lengthMsOf(named) === undefined) {
    if (outcome.kind === 'done') say.violated('wrong interval accepted', `${told} was accepted`);
  } else if (
    command.do === 'alterSnapshotInterval' &&
    story.automation.state === 'on' &&
    outcome.kind === 'refused' &&
    !mayRefuseInterval(say, step)
  )
    say.violated('new interval refused', `automated snapshots are ON, but ${told} was refused: ${outcome.message}`);
}

/** The interval after a step that ends with ON; undefined where the documents or the story leave it open. */
function expectedIntervalMs(step: SharedDataStep, configuredMs: number | undefined): number | undefined {
  const { command, outcome, story } = step;
  const { state, intervalMs } = story.automation;
  const named = namedIn(command);
  const namedMs = named === undefined ? configuredMs : lengthMsOf(named);
  if (outcome.kind === 'indefinite') return undefined;
  if (isSwitchedOn(step)) return state === 'off' ? namedMs : undefined;
  if (command.do === 'alterSnapshotInterval' && outcome.kind === 'done') return namedMs;
  return intervalMs === 'unknown' ? undefined : (intervalMs ?? configuredMs);
}

/** A cluster that is made for a scenario is bootstrapped with its first default volume, under another name. */
function builtInOf({ catalog: { volumes } }: SharedDataView): string | undefined {
  return (volumes.find(({ name }) => name === BUILT_IN) ?? volumes.find(({ isDefault }) => isDefault))?.name;
}

function watchBuiltIn(): Watcher<SharedDataStep> {
  let builtIn: string | undefined;
  /** The snapshots that were begun since an ON without a name. */
  let begun: Set<string> | undefined;
  return (step, say) => {
    const { command, outcome, after, story } = step;
    builtIn ??= builtInOf(step.before);
    if (builtIn === undefined) return void say.skipped?.('no volume stands for the built-in one');
    if (command.do === 'enableSnapshots') {
      const isNameless = command.volume === undefined && story.automation.state === 'off' && !story.unsettled;
      if (isNameless && step.before.isUp) judgeNamelessOn(step, say, builtIn);
      if (outcome.kind !== 'refused') begun = isNameless ? new Set() : undefined;
      return;
    }
    if (!staysOn(step) || story.unsettled) begun = undefined;
    if (begun === undefined || !after.isUp) return;
    for (const job of Jobs.newIn(step)) begun.add(job.SNAPSHOT_NAME);
    judgeOnBuiltIn(step, say, begun, builtIn);
  };
}

function judgeOnBuiltIn({ after }: SharedDataStep, say: Say, begun: ReadonlySet<string>, builtIn: string): void {
  for (const { SNAPSHOT_NAME: name, STORAGE_VOLUME: volume } of after.snapshots) {
    if (!begun.has(name)) continue;
    say.exercised();
    if (volume !== builtIn)
      say.violated('not the built-in volume', `ON named no volume, but ${name} lies on ${volume}, not on ${builtIn}`);
  }
}

const mayRefuseBuiltIn = excuses<[SharedDataStep, VolumeView]>({
  ...faultyStore,
  // On a running cluster that has no built-in volume, another one has been the default from the start.
  'the default volume may not be the built-in one': (_, { name, isDefault }) => name !== BUILT_IN && isDefault,
});

function judgeNamelessOn(step: SharedDataStep, say: Say, builtIn: string): void {
  const { command, outcome, before } = step;
  const volume = before.catalog.volumes.find(({ name }) => name === builtIn);
  if (volume === undefined && outcome.kind === 'done')
    say.violated('accepted without the built-in volume', `${builtIn} was dropped, but ON without a name was accepted`);
  const named = namedIn(command);
  const isRight = volume !== undefined && (named === undefined || lengthMsOf(named) !== undefined);
  if (isRight && outcome.kind === 'refused' && !mayRefuseBuiltIn(say, step, volume))
    say.violated(
      'refused with the built-in volume',
      `${builtIn} is there, but ON without a name was refused: ${outcome.message}`,
    );
}
