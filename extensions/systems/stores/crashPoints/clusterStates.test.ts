import { expect, test } from 'vitest';
import { DiskModel } from '../../../host/fileSystem/index.ts';
import { recordingOf, sketchOf } from '../../../host/testing/recordings.ts';
import type { Choice } from '../driver/crashPoints.ts';
import { clusterStates } from './clusterStates.ts';

const choice: Choice = { sinceMs: 0, acknowledged: [], quorum: 2, canLoseLeader: false, offset: 0 };
const diskOf = (role: string, ...lines: string[]) => ({ role, model: new DiskModel(recordingOf(...lines)) });

// The nth line of a recording ends at the time n.
const leader = diskOf('leader', 'create f', 'sync f', 'write f 0 x', 'sync f', 'write f 1 y');
const follower = diskOf('follower', 'create f', 'sync f', 'nothing', 'write f 0 x', 'nothing', 'sync f');

function statesOf(more: Partial<Choice>) {
  const disks = [leader, follower];
  const { states, count } = clusterStates(disks, { ...choice, sinceMs: 2, ...more });
  return states.slice(0, count).map((state) => {
    const files = state.crashes.map((crash, nth) => sketchOf(disks[nth]?.model.imageAfter(crash) ?? new Map()).f);
    return { ...state, files: files.join('|') };
  });
}

test('every state is one instant of all nodes, and comes once, at its last instant', () => {
  const lastInstants = statesOf({}).map(({ files, untilMs }) => `${files} until ${untilMs}`);
  // The follower has x only after the leader has synced it, so the leader never lacks what the follower has.
  expect(lastInstants.sort()).toEqual([
    'xy| until 6',
    'xy|x until Infinity',
    'x| until 6',
    'x|x until Infinity',
    '| until 4',
  ]);
});

test('a store that promises only kills gets only what they leave', () => {
  const states = statesOf({ isKillOnly: true, canLoseLeader: true });
  expect(states.map(({ files }) => files).sort()).toEqual(['xy|x', 'x|', 'x|x', '|']);
  expect(new Set(states.flatMap(({ crashes }) => crashes.map(({ loss }) => loss.rule)))).toEqual(new Set(['nothing']));
});

test('the leader stays down only where all disks have lost all that they can', () => {
  const states = statesOf({ canLoseLeader: true }).filter(({ withoutLeader }) => withoutLeader);
  expect(states.map(({ files }) => files).sort()).toEqual(['x|', 'x|x', '|']);
});

test('the power loss after a write that is acknowledged before a quorum has synced its id comes first', () => {
  const withId = ({ role, model }: typeof leader) => {
    const operations = model.recording.operations.map((operation) =>
      operation.kind === 'write' && operation.offset === 0
        ? { ...operation, data: Buffer.from('w9000017') }
        : operation,
    );
    return { role, model: new DiskModel({ ...model.recording, operations }) };
  };
  const after = (ms: number) =>
    clusterStates([leader, follower].map(withId), {
      ...choice,
      canLoseLeader: true,
      acknowledged: [{ id: 'w9000017', ms }],
    });
  expect(after(4.5)).toMatchObject({ suspects: 1, states: { 0: { withoutLeader: true, untilMs: 6 } } });
  expect(after(6.5).suspects).toBe(0);
});

test('the kill just after a file was emptied comes before all other states', () => {
  const disk = diskOf(
    'leader',
    'create f',
    'write f 0 x',
    'sync f',
    'truncate f 0',
    'write f 0 y',
    'sync f',
    'write f 1 z',
  );
  const [first] = clusterStates([disk], choice).states;
  expect(first?.crashes).toMatchObject([{ after: 4, loss: { rule: 'nothing' } }]);
});

test('a file that is overwritten and then cut to length is left with its old end by a kill, however rarely it shrinks', () => {
  const rewrite = (letters: string) => [`write f 0 ${letters}`, 'sync f', `truncate f ${letters.length}`, 'sync f'];
  const disk = diskOf('leader', 'create f', ...['a', 'bb', 'ccc', 'dd', 'eeee', 'fffff', 'gggggg'].flatMap(rewrite));
  const { states, kills } = clusterStates([disk], choice);
  const crashes = kills.flatMap((nth) => states[nth]?.crashes ?? []);
  expect(crashes.map((crash) => sketchOf(disk.model.imageAfter(crash)).f)).toContain('ddc');
});

test('a store that starts slowly is still killed after the changes that are new to a disk, the latest first', () => {
  const sender = diskOf(
    'follower',
    'create copy',
    'create log',
    'write log 0 x',
    'nothing',
    'nothing',
    'write log 1 y',
  );
  const receiver = diskOf('follower', 'create log', 'nothing', 'write log 0 x', 'create copy', 'write copy 0 x');
  const { states, leastKills } = clusterStates([sender, receiver], choice);
  expect(leastKills.slice(0, 2).map((nth) => states[nth])).toMatchObject([
    { focus: 1, crashes: [{}, { after: 4, loss: { rule: 'nothing' } }] },
    { focus: 1, crashes: [{}, { after: 3, loss: { rule: 'nothing' } }] },
  ]);
});
