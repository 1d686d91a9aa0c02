import { describe, expect, test } from 'vitest';
import { isWhole } from '../../../adapters/testing/effort.ts';
import { checkSystem, type SystemOptions, type SystemResult } from '../runner/checkSystem.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { type ClusterFlaw, type Freedom, memoryCluster, never, pause } from '../testing/memoryCluster.ts';
import type { Replicated } from './driver/store.ts';
import { replicated } from './kind.ts';

const check = (open: OpenSystem, options: SystemOptions = {}) =>
  inFakeTime(() => checkSystem(open, { runs: 0, ...options }));
const violations = ({ findings }: SystemResult) => findings.filter(({ status }) => status === 'violation');
const failed = (result: SystemResult) => violations(result).map(({ failure }) => failure.property);
const changed =
  (change: object, ...traits: (ClusterFlaw | Freedom)[]) =>
  () => ({ ...memoryCluster(...traits), ...change });

const mutants: readonly [ClusterFlaw, property: string, ...Freedom[]][] = [
  ['memory only', 'DU-1'],
  ['memory only', 'DU-1', 'fixed leader'],
  ['followers keep nothing on disk', 'DU-1'],
  ['counts connections', 'WQ-3'],
  ['counts connections', 'WQ-3', 'five nodes'],
  ['counts connections', 'WQ-3', 'quorum of all'],
  ['acknowledges after a timeout', 'WQ-3', 'fixed leader'],
  ['replicates later', 'WQ-3', 'fixed leader'],
  ['replicates later', 'DU-1'],
  ['lowers its quorum', 'WQ-13'],
  ['timeout is failure', 'WQ-6'],
  ['needs all nodes', 'WQ-12'],
  ['hangs without all nodes', 'WQ-12'],
  ['waits for frozen nodes', 'WQ-12'],
  ['no failover', 'WQ-12'],
  ['reads need all nodes', 'RD-1'],
  ['reads any node', 'DU-1', 'fixed leader'],
  ['reads any node', 'DU-1', 'silent until joined'],
  ['reads the last node', 'DU-1', 'slow start'],
  ['former leader reads', 'DU-1'],
  ['elects a stale node', 'DU-1'],
  ['keeps its own tail', 'CL-4'],
  ['never catches up', 'SC-24', 'fixed leader'],
  ['needs the log', 'SC-24'],
  ['always copies in full', 'CL-1'],
  ['empty node stays empty', 'SC-11'],
];

describe('the fixed scenarios', () => {
  test.each(mutants)('catch "%s" by %s (case %#)', async (flaw, property, ...freedoms) => {
    const result = await check(() => memoryCluster(flaw, ...freedoms), { properties: [property], bail: true });
    expect(failed(result)).toEqual([property]);
    expect(violations(result)[0]?.scenario.steps.length).toBeLessThanOrEqual(6);
  });

  test('have a mutant for each property', () => {
    // A check that belongs to one fault needs real files, and has its mutants in its own folder.
    // Those of transactions are in `hardCases.test.ts`.
    const inMemory = propertiesOf({ checks: replicated.checks.filter(({ fault, needs }) => !fault && !needs) });
    expect(new Set(mutants.map(([, id]) => id))).toEqual(
      new Set(inMemory.flatMap(({ id, isOnlyWatched }) => (isOnlyWatched ? [] : id))),
    );
  });
});

test.each<Freedom[]>([
  ['fixed leader', 'writes wait for a quorum'],
  ['five nodes'],
  ['quorum of all'],
  ['slow start'],
  ['lagging copies', 'fixed leader'],
  ['hides its last write', 'fixed leader'],
  ['rejects instead of answering'],
  ['silent until joined'],
])('a sound cluster conforms: %s', { tags: 'long' }, async (...freedoms) => {
  const result = await check(() => memoryCluster(...freedoms), { runs: isWhole ? 5 : 1 });
  expect(result.properties.filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
  expect(result).toMatchObject({ verdict: 'conforms', findings: [] });
  expect(result.omitted.map(({ id }) => id)).toEqual(freedoms[0] === 'quorum of all' ? ['RD-1'] : []);
});

test('a sound cluster conforms whose quorum is that of its last members, like Galera', { tags: 'long' }, async () => {
  const open = changed({ leader: undefined }, 'waits for its last members', 'silent until joined');
  expect(await check(open, { runs: isWhole ? 5 : 1 })).toMatchObject({ verdict: 'conforms', findings: [] });
});

test('a stale read shows in such a cluster too', async () => {
  const open = changed({ leader: undefined }, 'reads any node', 'waits for its last members', 'silent until joined');
  expect(failed(await check(open, { properties: ['DU-1'], bail: true }))).toEqual(['DU-1']);
});

test('a quorum that is lowered after ten seconds shows, although each write is refused at once', async () => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    const stoppedAtMs = new Map<string, number>();
    const write: Replicated['write'] = async (id) => {
      if (stoppedAtMs.size < 2) return sound.write(id);
      return performance.now() - Math.max(...stoppedAtMs.values()) > 10_000 ? 'ok' : 'failed';
    };
    const stop = (node: string) => sound.stop(node).then(() => stoppedAtMs.set(node, performance.now()));
    return { ...sound, write, stop, start: (node) => sound.start(node).then(() => stoppedAtMs.delete(node)) };
  };
  expect(failed(await check(open, { properties: ['WQ-13'], bail: true }))).toEqual(['WQ-13']);
});

test('without a leader, a lowered quorum shows on an idle cluster although the client first tries a dead node', async () => {
  const open = (): Replicated => {
    const sound = changed({ leader: undefined })();
    const [stopped, tried] = [new Set<string>(), new Set<string>()];
    const write: Replicated['write'] = async (id) => {
      if (stopped.size < 2) return sound.write(id);
      return tried.add(id).size > stopped.size ? 'ok' : 'failed';
    };
    const stop = (node: string) => sound.stop(node).then(() => stopped.add(node));
    return { ...sound, write, stop, start: (node) => sound.start(node).then(() => stopped.delete(node)) };
  };
  const options = { properties: ['WQ-13'], scenarios: ['too many nodes crash, idle'], bail: true };
  expect(failed(await check(open, options))).toEqual(['WQ-13']);
});

test('a read that turns to a follower after a timeout shows', async () => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    const fallBack = () => pause(5000).then(() => sound.readNode?.('b') ?? []);
    return { ...sound, read: () => sound.read().catch(fallBack) };
  };
  expect(failed(await check(open, { properties: ['DU-1'], bail: true }))).toEqual(['DU-1']);
});

test.each(['b', 'c'])('a fixed leader that waits for %s while that hangs shows', async (favourite) => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    const frozen = new Map<string, boolean>();
    const freeze = async (node: string, on: boolean) => frozen.set(node, on) && sound.freeze?.(node, on);
    return { ...sound, freeze, write: async (id) => (frozen.get(favourite) ? 'unknown' : sound.write(id)) };
  };
  expect(failed(await check(open, { properties: ['WQ-12'], bail: true, runs: 8 }))).toEqual(['WQ-12']);
});

test('a driver that has not declared its fixed leader is told so', async () => {
  const { findings } = await check(changed({ leader: undefined }, 'no failover'), {
    properties: ['WQ-12'],
    bail: true,
  });
  expect(findings[0]?.failure.message).toContain('declare its fixed leader');
});

test.each(['compact', 'fullCopies'])('%s may be refused at first', { tags: 'long' }, async (method) => {
  let calls = 0;
  const recovering = async () => (++calls % 2 ? Promise.reject(new Error('still recovering')) : 0);
  expect((await check(changed({ [method]: recovering }), { properties: ['SC-24', 'CL-1'] })).verdict).toBe('conforms');
});

test('one cluster serves all scenarios, and is closed', { tags: 'long' }, async () => {
  const calls: string[] = [];
  await check(() => {
    calls.push('open');
    return { ...memoryCluster(), close: async () => calls.push('close') };
  });
  expect(calls).toEqual(['open', 'close']);
});

test('a missed deadline that does not recur on a fresh cluster is no violation', { tags: 'long' }, async () => {
  const flaws: ClusterFlaw[] = ['needs the log'];
  const result = await check(() => memoryCluster(...flaws.splice(0)), { properties: ['SC-24'] });
  expect(result).toMatchObject({ verdict: 'conforms', findings: [{ status: 'unconfirmed' }] });
});

test('a deadline that is missed on two clusters, but never when it is repeated, gives unknown', {
  tags: 'long',
}, async () => {
  let opened = 0;
  // The attempts to confirm each miss share one fresh cluster.
  const open = () => ([1, 3].includes(++opened) ? memoryCluster('needs the log') : memoryCluster());
  const result = await check(open, { properties: ['SC-24'] });
  expect(result).toMatchObject({ verdict: 'unknown', findings: [{ status: 'unconfirmed', times: 2 }] });
});

test('the alternative that has shown a situation is tried first for the other nodes', { tags: 'long' }, async () => {
  const usual = await check(() => memoryCluster());
  const silent = await check(() => memoryCluster('silent until joined'));
  // One scenario of six steps runs in vain.
  expect(silent.steps - usual.steps).toBe(6);
});

test('the finding of a fixed scenario ends its timeline with the failure', async () => {
  const open = () => memoryCluster('reads any node', 'fixed leader');
  const { findings } = await check(open, { properties: ['DU-1'] });
  expect(findings).toMatchObject([{ source: 'node2 starts alone' }]);
  expect(findings[0]?.failure.events.at(-1)?.text).toContain('DU-1 fails');
});

test('random scenarios find and shrink what the fixed ones miss', { tags: 'long' }, async () => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    // No fixed scenario of a fixed leader crashes one node while another is frozen.
    const frozen = new Set<string>();
    let wasHit = false;
    const freeze = async (node: string, on: boolean) => {
      if (on) frozen.add(node);
      else frozen.delete(node);
      await sound.freeze?.(node, on);
    };
    const stop = (node: string) => {
      wasHit ||= frozen.size > 0;
      return sound.stop(node);
    };
    return { ...sound, freeze, stop, read: async () => (await sound.read()).slice(Number(wasHit)) };
  };
  const [finding] = violations(await check(open, { runs: 30, properties: ['DU-1'] }));
  expect(finding?.scenario.steps).toMatchObject([{ do: 'freeze' }, { do: expect.stringMatching(/stop|restart/) }]);
});

describe('what a driver declares', () => {
  test('a promise that is not made is shown, and not checked', { tags: 'long' }, async () => {
    const result = await check(changed({ notPromised: { 'CL-1': 'it has no log' } }, 'always copies in full'));
    expect(result).toMatchObject({ verdict: 'conforms', omitted: [{ id: 'CL-1', status: 'not promised' }] });
    expect(result.caught).not.toContain('a short outage costs a full copy');
  });

  test('stale reads excuse a lag, but no loss', { tags: 'long' }, async () => {
    const options = { properties: ['DU-1'], bail: true };
    expect((await check(changed({ staleReads: true }, 'reads any node'), options)).verdict).toBe('conforms');
    expect(failed(await check(changed({ staleReads: true }, 'memory only'), options))).toEqual(['DU-1']);
  });

  test('without freeze nothing is certified', async () => {
    const { verdict, properties } = await check(changed({ freeze: undefined }), { properties: ['WQ-3'] });
    expect([verdict, properties[0]?.reason]).toEqual(['unknown', expect.stringContaining('add freeze to the driver')]);
  });

  test('without readNode the store conforms, and the certificate says what it could not see', {
    tags: 'long',
  }, async () => {
    const { verdict, omitted, notTried } = await check(changed({ readNode: undefined }));
    expect([verdict, omitted.map(({ id }) => id)]).toEqual(['conforms', ['SC-24', 'CL-4', 'SC-11', 'CL-1']]);
    expect(notTried).toContainEqual(expect.stringContaining('only what the application reads was judged'));
  });

  test.each<ClusterFlaw>(['reads any node', 'elects a stale node', 'empty node stays empty'])(
    'without readNode, "%s" shows when the other nodes are taken away',
    { tags: 'long' },
    async (flaw) => {
      expect((await check(changed({ readNode: undefined }, flaw), { bail: true })).verdict).toBe('violates');
    },
  );

  test('without replace, clones are not certified', { tags: 'long' }, async () => {
    const open = changed({ replace: undefined });
    expect(await check(open)).toMatchObject({ verdict: 'conforms', omitted: [{ id: 'SC-11', status: 'not checked' }] });
    expect((await check(open, { suites: ['clones'] })).verdict).toBe('unknown');
  });

  test.each([
    [{ quorum: 4 }, 'only 3 nodes'],
    [{ nodes: ['a', 'a'], read: 1 }, 'nodes must be a list of distinct names; read must be a function'],
    [{ settleMs: Number.NaN }, 'settleMs must be a whole number'],
    [{ quorum: undefined }, 'must have quorum too'],
    [{ fixedLeader: 'x' }, 'fixedLeader must be one of the nodes'],
    [{ notPromised: { 'XY-1': 'no' } }, 'notPromised names XY-1'],
  ])('%j is refused', (change, message) => expect(check(changed(change))).rejects.toThrow(message));
});

describe('a faulty driver gives unknown, and its method is named', () => {
  const throwing = (): never => {
    throw new Error('oops');
  };
  const expectBlamed = async (method: string, open: OpenSystem): Promise<void> => {
    const result = await check(open, method === 'close' ? { properties: ['CL-1'] } : {});
    expect(result).toMatchObject({ verdict: 'unknown', findings: [] });
    expect(result.interrupted?.message).toContain(`the driver's ${method}()`);
  };
  const methods = ['write', 'read', 'stop', 'start', 'close'];

  test.each(methods)('%s throws', (method) => expectBlamed(method, changed({ [method]: throwing })));

  test.each(methods)('%s hangs', (method) => expectBlamed(method, changed({ [method]: never })));

  test.each([
    ['write', true],
    ['read', [1]],
    ['read', ['key:w1']],
    ['readNode', undefined],
    ['leader', 'x'],
    ['fullCopies', '0'],
    ['freeze', 'without freezing'],
    ['stop', 'without stopping'],
  ])('%s answers %j', (method, value) => expectBlamed(method, changed({ [method]: async () => value })));

  test('readNode asks the leader, which would hide a node that never catches up', () =>
    expectBlamed('readNode', () => {
      const sound = memoryCluster();
      return { ...sound, readNode: sound.read };
    }));

  test.each([throwing, never])('open does not return (case %#)', (open) => expectBlamed('open', open));

  test('with the causes of its error', async () => {
    const refused = () => Promise.reject(new Error('fetch failed', { cause: new Error('ECONNREFUSED') }));
    const { interrupted } = await check(() => Promise.any([refused(), refused()]));
    expect(interrupted?.message).toMatch(/rejected: fetch failed: ECONNREFUSED$/);
  });
});

describe('an optional method that never works', () => {
  const throwing = () => Promise.reject(new Error('oops'));
  const scenarios = ['followers crash', 'a disk is lost', 'the log is discarded', 'a short outage'];

  test.each([
    ['readNode', throwing],
    ['readNode', never],
    ['leader', throwing],
    ['replace', throwing],
    ['replace', never],
    ['fullCopies', throwing],
  ])('%s is left out, so that the run cannot pass (case %#)', async (method, broken) => {
    const result = await check(changed({ [method]: broken }), { scenarios });
    expect(result).toMatchObject({ verdict: 'unknown', findings: [] });
    expect(result.properties).toContainEqual(
      expect.objectContaining({ reason: expect.stringContaining(`mend ${method}, or remove it`) }),
    );
    expect(result.notTried).toContainEqual(expect.stringContaining(`does not work: the driver's ${method}()`));
  });

  test('does not hide a loss that the application can see', async () => {
    const result = await check(changed({ readNode: throwing }, 'memory only'), { bail: true });
    expect(failed(result)).toEqual(['DU-1']);
  });

  test('is told from one that has worked before, which gives unknown', async () => {
    let calls = 0;
    const open = (): Replicated => {
      const sound = memoryCluster();
      return { ...sound, freeze: async (node, on) => (++calls > 6 ? throwing() : sound.freeze?.(node, on)) };
    };
    const { verdict, interrupted } = await check(open, { properties: ['WQ-3'] });
    expect([verdict, interrupted?.message]).toEqual(['unknown', "the driver's freeze() threw: oops"]);
  });

  test('gives unknown if the user has named its fault', async () => {
    const result = await check(changed({ cutPower: throwing }), { nemesis: 'power', properties: ['DU-1'] });
    expect([result.verdict, result.interrupted?.message]).toEqual(['unknown', "the driver's cutPower() threw: oops"]);
  });
});
