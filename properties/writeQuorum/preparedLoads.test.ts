import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newJudge } from '../../engine/index.ts';
import { crash, markBad, noBalance, replicate, setting, wait } from '../../model/commands/script.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { properties } from '../catalog.ts';

const profile = profiles['documented-3.4'];
const into = { table: 't1', partitions: ['p1'] };
const create: Command = { do: 'createTable', replicationNum: 3, buckets: 1, ...into };
const begin: Command = { do: 'beginLoad', load: 'l1', ...into };
const prepare: Command = { do: 'prepareLoad', load: 'l1' };
const commit: Command = { do: 'commitLoad', load: 'l1' };
const refusal: Outcome = { kind: 'refused', message: 'no' };
const failWrites = (backend: string): Command => ({ do: 'failWrites', backend, on: true });

/** Runs commands on the reference. With `last`, the last one has that outcome and no effect. */
function run(commands: readonly Command[], last?: Outcome, ids?: readonly string[]) {
  const session = memoryAdapter(profile).open(plainCluster(3));
  const judge = newJudge(
    properties.filter(({ id }) => ids?.includes(id) ?? true),
    profile,
  );
  let before = session.observe();
  const outcomes = commands.map((command, nth) => {
    const outcome = (nth === commands.length - 1 ? last : undefined) ?? session.apply(command, []);
    const after = { ...session.observe(), ...(ids && { witnessed: [] }) };
    judge.feed(command, outcome, before, after);
    before = after;
    return outcome.kind;
  });
  return { outcomes, failures: judge.failures.map(({ property, kind }) => `${property} ${kind}`) };
}

test('the reference commits a prepared load under another leader', () => {
  const { outcomes, failures } = run([create, begin, prepare, { do: 'changeLeader' }, commit]);
  expect([outcomes.slice(2), failures]).toEqual([['done', 'done', 'loaded'], []]);
});

test('the reference does not prepare a load without a quorum, and aborts it', () => {
  const { outcomes, failures } = run([
    create,
    failWrites('b1'),
    failWrites('b2'),
    begin,
    prepare,
    { do: 'abortLoad', load: 'l1' },
  ]);
  expect([outcomes.slice(3), failures]).toEqual([['done', 'refused', 'refused'], []]);
});

test('neither phase may be refused with a quorum', () => {
  expect(run([create, begin, prepare], refusal).failures).toEqual(['WQ-12 refused with quorum']);
  expect(run([create, begin, prepare, commit], refusal).failures).toEqual([
    'WQ-12 refused with quorum',
    'WQ-23 prepared load lost',
  ]);
});

test('only a load that is not prepared may end with its leader', () => {
  const rest: readonly Command[] = [{ do: 'changeLeader' }, { do: 'abortLoad', load: 'l1' }];
  expect(run([create, begin, ...rest], refusal).failures).toEqual([]);
  expect(run([create, begin, prepare, ...rest], refusal).failures).toEqual(['RF-3 abortLoad refused']);
});

test('gaps are counted when a load is prepared, and need not be again', () => {
  const gap: readonly Command[] = [
    failWrites('b1'),
    { do: 'load', load: 'l2', ...into },
    { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ALL' },
  ];
  const failuresOf = (commands: readonly Command[], last: Outcome) =>
    run([create, begin, ...commands], last, ['WQ-10']).failures;
  const committed: Outcome = { kind: 'loaded', status: 'COMMITTED' };
  expect(failuresOf([...gap, prepare], { kind: 'done' })).toEqual(['WQ-10 gap counted']);
  expect(failuresOf([...gap, commit], committed)).toEqual(['WQ-10 gap counted']);
  expect(failuresOf([prepare, ...gap, commit], committed)).toEqual([]);
});

test('the quorum is not checked again, but a load that no replica has any more is refused', () => {
  const losses = [markBad('b1'), markBad('b2')];
  expect(run([create, begin, ...losses, commit]).outcomes.at(-1)).toBe('refused');
  expect(run([create, begin, prepare, ...losses, commit]).outcomes.at(-1)).toBe('loaded');
  expect(run([create, begin, prepare, ...losses, markBad('b3'), commit]).outcomes.at(-1)).toBe('refused');
});

test('a commit may be refused while the cluster is down, but not once it is back', () => {
  const down = [create, begin, prepare, crash('b1'), crash('b2')];
  expect(run([...down, commit], refusal).failures).toEqual([]);
  expect(run([...down, { do: 'heal' }, wait(10_000), commit], refusal).failures).toEqual(['WQ-23 prepared load lost']);
});

const timeout = (seconds: number): Command => setting('prepared_transaction_default_timeout_second', seconds);

test('the timeout runs from the first prepare, and a longer one brings no load back', () => {
  const start = [timeout(10), create, begin, wait(60_000), prepare, wait(8_000), prepare];
  expect(run([...start, commit]).outcomes.at(-1)).toBe('loaded');
  const { outcomes, failures } = run([...start, wait(3_000), timeout(600), commit]);
  expect([outcomes.at(-1), failures]).toEqual(['refused', []]);
});

test('a load that has timed out keeps no replica, and need not be aborted', () => {
  const abort: Command = { do: 'abortLoad', load: 'l1' };
  const { outcomes, failures } = run([
    noBalance,
    timeout(100),
    create,
    begin,
    prepare,
    replicate('t1', 2),
    wait(90_000),
    wait(90_000),
    abort,
  ]);
  expect([outcomes.at(-1), failures]).toEqual(['refused', []]);
});
