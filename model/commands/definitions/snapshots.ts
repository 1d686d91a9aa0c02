import { lengthMsOf, type SnapshotInterval } from '../../snapshot/interval.ts';
import { between, definition, matching, oneOf, optional } from '../../util/schema.ts';
import { counted } from '../../util/words.ts';
import { type Definitions, none, nothing } from '../definition.ts';
import { name } from '../members.ts';
import { snapshot } from '../probes.ts';
import { crashFrontend, restartFrontend, snapshotsOff, snapshotsOn } from '../script.ts';

const interval = definition<SnapshotInterval>(
  'interval',
  'The time between two snapshots. A system takes a positive number of SECOND, MINUTE, HOUR, DAY or WEEK (S17).',
  { value: between(0, 1_000_000), unit: matching('^[A-Za-z]{1,16}$') },
);

/** Seconds of a clock's steps that say something. */
const clockSteps: readonly number[] = [1, 5, 60, 300, 3600];

/** Commands that steer snapshots and the frontends that take them. */
export const snapshotCommands: Definitions<
  | 'enableSnapshots'
  | 'disableSnapshots'
  | 'createSnapshot'
  | 'alterSnapshotInterval'
  | 'showSnapshotStatus'
  | 'checkpoint'
  | 'addNode'
  | 'crashFrontend'
  | 'restartFrontend'
  | 'stepClock'
> = {
  enableSnapshots: {
    description: 'Turns automated snapshots on, on the default volume when none is named (S02, S03).',
    members: { interval: optional(interval), volume: optional(name) },
    traits: [],
    words: (command) =>
      `turn snapshots on, on ${command.volume ?? 'the default volume'}${command.interval === undefined ? '' : `, every ${intervalWords(command.interval)}`}`,
    simpler: ({ volume }) => (volume === undefined ? [] : [{ do: 'enableSnapshots' }]),
    recordShared: (command, history) => history.turnedOn(command.volume, command.interval),
    probe: () => snapshot,
  },
  disableSnapshots: {
    description: 'Turns automated snapshots off (S07).',
    members: {},
    traits: [],
    words: () => 'turn snapshots off',
    simpler: none,
    recordShared: (_, history) => history.turnedOff(),
    probe: () => [...snapshot, snapshotsOff],
  },
  createSnapshot: {
    description: 'Creates a snapshot by hand, which must be refused (S01).',
    members: {},
    traits: [],
    words: () => 'create a snapshot by hand',
    simpler: none,
    recordShared: nothing,
    probe: () => [{ do: 'createSnapshot' }],
  },
  alterSnapshotInterval: {
    description: 'Changes the interval of automated snapshots (S18).',
    members: { interval },
    traits: [],
    words: (command) => `change the interval of snapshots to ${intervalWords(command.interval)}`,
    simpler: none,
    recordShared: (command, { story }) => {
      if (story.automation.state !== 'off')
        story.automation = { ...story.automation, intervalMs: lengthMsOf(command.interval) ?? 'unknown' };
    },
    probe: () => [snapshotsOn, { do: 'alterSnapshotInterval', interval: { value: 2, unit: 'HOUR' } }],
  },
  showSnapshotStatus: {
    description: 'Shows the status of automated snapshots (S19).',
    members: {},
    traits: [],
    words: () => 'show the status of automated snapshots',
    simpler: none,
    recordShared: nothing,
    probe: () => [{ do: 'showSnapshotStatus' }],
  },
  checkpoint: {
    description: 'Makes a checkpoint of the metadata outside any snapshot job.',
    members: {},
    traits: ['unseen'],
    words: () => 'make a checkpoint of the metadata',
    simpler: none,
    recordShared: nothing,
    probe: () => [{ do: 'checkpoint' }],
  },
  addNode: {
    description: 'Adds a node to a cluster with shared data (S21).',
    members: { role: oneOf(['follower', 'observer', 'computeNode']), host: name },
    traits: [],
    words: (command) => `add the ${command.role === 'computeNode' ? 'compute node' : command.role} ${command.host}`,
    simpler: none,
    recordShared: nothing,
    probe: () => [{ do: 'addNode', role: 'computeNode', host: 'cn9' }],
  },
  crashFrontend: {
    description: 'The leader FE dies.',
    members: {},
    traits: [],
    words: () => 'crash the leader FE',
    simpler: none,
    recordShared: nothing,
    probe: () => [crashFrontend],
  },
  restartFrontend: {
    description: 'The leader FE is started again.',
    members: {},
    traits: [],
    words: () => 'restart the leader FE',
    simpler: none,
    recordShared: nothing,
    probe: () => [crashFrontend, restartFrontend],
  },
  stepClock: {
    description: 'Sets the wall clock of the FE forward or back.',
    members: { seconds: between(-31_536_000, 31_536_000) },
    traits: ['unseen'],
    words: ({ seconds }) => `set the clock of the FE ${seconds < 0 ? 'back' : 'forward'} by ${Math.abs(seconds)} s`,
    simpler: (command) => simplerSteps(command.seconds).map((seconds) => ({ ...command, seconds })),
    recordShared: ({ seconds }, { story }) => {
      story.clockSteps += 1;
      story.clockBackMs += Math.max(0, -seconds * 1000);
    },
    probe: () => [{ do: 'stepClock', seconds: 3_600 }],
  },
};

function intervalWords({ value, unit }: SnapshotInterval): string {
  return counted(value, unit.toLowerCase());
}

/** Shorter ones in the same direction. */
function simplerSteps(seconds: number): readonly number[] {
  const size = Math.abs(seconds);
  return clockSteps.filter((shorter) => shorter < size).map((shorter) => Math.sign(seconds) * shorter);
}
