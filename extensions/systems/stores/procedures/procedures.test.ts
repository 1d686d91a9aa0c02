/** An operator's procedures, sound and flawed, on stores in memory. */
import { describe, expect, test } from 'vitest';
import { validated } from '../../drivers/validate.ts';
import type { SystemOptions, SystemResult } from '../../runner/checkSystem.ts';
import { Pair, Shards, working } from '../../testing/operatedStore.ts';
import { check, complaints } from '../../testing/verdicts.ts';
import type { Procedure, StepFunction } from '../driver/procedures.ts';
import type { Store } from '../driver/store.ts';

const long = { tags: 'long' };
const undisturbed = { scenarios: ['work, undisturbed'], shrinkExecutions: 0 };
const all = { scenarios: ['work'], shrinkExecutions: 0 };

type Runbook<Of> = (store: Of) => Procedure<StepFunction>;

function onPair(runbook: Runbook<Pair>, options: SystemOptions = undisturbed, more: Partial<Store> = {}) {
  const open = (pair = new Pair()) => ({ ...pair.open(runbook(pair)), ...more });
  return check(() => open(), options);
}

function onShards(runbook: Runbook<Shards>, options: SystemOptions = undisturbed, more: Partial<Store> = {}) {
  const open = (shards = new Shards()) => ({ ...shards.open(runbook(shards)), ...more });
  return check(() => open(), options);
}

const found = ({ findings }: SystemResult) =>
  findings.flatMap(({ status, failure }) => (status === 'violation' ? `${failure.property} ${failure.kind}` : []));

const row = ({ totals }: SystemResult, happened: string) =>
  totals?.incidents?.find((each) => each.happened === happened)?.costs.map(({ text }) => text);

/** The primary refuses writes for two seconds, and hands over. */
function switchover(pair: Pair, waitsForReplica = true): readonly StepFunction[] {
  async function run(signal: AbortSignal): Promise<void> {
    pair.isFenced = true;
    await working(2000, signal);
    if (waitsForReplica) pair.catchUp('b');
    pair.ids.set('a', new Set(pair.of('b')));
    Object.assign(pair, { primary: 'b', isFenced: false });
  }
  return [{ run }, { until: async () => pair.primary === 'b' }];
}

const unfence = (pair: Pair): readonly StepFunction[] => [
  { run: async () => Object.assign(pair, { isFenced: false }) },
];

describe('a switchover', () => {
  test('conforms, and gets a row with its stall', async () => {
    const result = await onPair((pair) => ({ steps: switchover(pair) }));
    expect([result.verdict, ...complaints(result)]).toEqual(['conforms']);
    expect(row(result, 'the procedure work ran')?.slice(0, 2)).toEqual([
      'none',
      expect.stringMatching(/^about 2(.\d)? s/),
    ]);
  });

  test('may lose nothing, whatever the budget lets faults lose', long, async () => {
    const budget = { lostMs: 60_000 };
    const result = await onPair((pair) => ({ steps: switchover(pair, false) }), undisturbed, { budget });
    expect(found(result)).toEqual(['DU-1 acknowledged write lost']);
    expect(row(result, 'the procedure work ran')?.[0]).toMatch(/^[\d,]+, over [\d.]+ s$/);
  });

  test('is held to the budget for stalls', long, async () => {
    const result = await onPair((pair) => ({ steps: switchover(pair) }), undisturbed, { budget: { stalledMs: 1000 } });
    expect(found(result)).toEqual(['WQ-12 stall beyond the budget']);
  });

  test('violates if an interruption leaves the primary fenced', long, async () => {
    const result = await onPair((pair) => ({ steps: switchover(pair) }), all);
    expect(found(result)).toEqual(['OP-1 no service']);
    expect(complaints(result)[0]).toContain('work was left at step 2, and it lists nothing under recover');
  });

  test('violates if a restart undoes it, so that no node leads', long, async () => {
    const open = (pair = new Pair()) => ({
      ...pair.open({ steps: switchover(pair) }),
      start: async (node: string) => pair.down.delete(node) && Object.assign(pair, { isFenced: pair.primary === node }),
    });
    const result = await check(() => open(), { scenarios: ['step 2: follower1 crashes'] });
    expect(found(result)).toEqual(['OP-1 no service']);
    expect(complaints(result)[0]).toContain('work ran to its end, and it lists nothing under recover');
  });

  test('conforms under all interruptions if its recovery lifts the fence', long, async () => {
    const result = await onPair((pair) => ({ steps: switchover(pair), recover: unfence(pair) }), { ...all, runs: 8 });
    expect([result.verdict, ...complaints(result)]).toEqual(['conforms']);
    const killed = 'the procedure work was interrupted: its command was killed, and it was left unfinished';
    expect(row(result, killed)).toEqual(['none', expect.any(String), expect.stringMatching(/^with an operator/)]);
  });

  test('violates if its recovery fails', long, async () => {
    const recover = [{ text: 'repair it', run: () => Promise.reject(new Error('no such node')) }];
    const result = await onPair((pair) => ({ steps: switchover(pair), recover: [...unfence(pair), ...recover] }), all);
    expect(found(result)).toEqual(['OP-1 recovery fails']);
    expect(complaints(result)[0]).toMatch(/"repair it" did not succeed within .* failed: no such node/);
  });
});

describe('a runbook', () => {
  test('whose condition holds from the start gets no verdict', async () => {
    const result = await onPair(() => ({ steps: [{ run: async () => {} }, { until: async () => true }] }));
    expect(result.verdict).toBe('unknown');
    expect(complaints(result)[0]).toContain('nothing shows what work did');
  });

  test.each<[StepFunction, string]>([
    [{ run: () => Promise.reject(new Error('ERR unknown command')) }, 'failed: ERR unknown command'],
    [{ until: async () => false }, 'did not succeed within 30 s'],
    [
      { run: (signal) => working(1e6, signal) },
      'failed: it did not end within 30 s (see timeoutMs): the command was killed',
    ],
  ])('is told of its own mistake, and the store is not blamed (%#)', long, async (step, problem) => {
    const result = await onPair(() => ({ steps: [{ ...step, text: 'do it', place: 'file:7' }] }));
    expect([result.verdict, ...found(result)]).toEqual(['unknown']);
    expect(result.interrupted?.message).toBe(`the procedure work fails without any fault: file:7: "do it" ${problem}`);
  });

  test('is not taken past a killed command by a condition that always holds', long, async () => {
    function runbook(pair: Pair): Procedure<StepFunction> {
      let isCopied = false;
      const dropUnlessCopied = async () => isCopied || [...pair.ids.values()].map((ids) => ids.clear());
      const noteCopy = (): void => {
        isCopied = true;
      };
      return {
        steps: [
          { run: (signal) => working(2000, signal).then(noteCopy) },
          { until: async () => true },
          { run: dropUnlessCopied },
        ],
      };
    }
    const result = await onPair(runbook, { scenarios: ['step 1: the command is killed'] });
    expect([result.verdict, ...complaints(result)]).toEqual(['conforms']);
  });

  test('must name nodes that exist, and must not be given as bare functions', () => {
    const driver = new Pair().open({ steps: [{ run: async () => {}, restarts: ['c'] }] });
    expect(() => validated(driver)).toThrow('the procedure work names c, which is no node');
    expect(() => validated({ ...driver, runStep: undefined })).toThrow('must be spread into the driver');
  });
});

describe('the nodes', () => {
  /** Between the two restarts the releases differ. The second one repairs every copy. */
  function upgrade(pair: Pair, isCompatible: boolean): Procedure<StepFunction> {
    const restart = (node: string, skips: Pair['skips']): StepFunction => ({
      restarts: [node],
      run: async () => Object.assign(pair, { skips }) && `${node} runs the next release`,
    });
    return {
      steps: [restart('b', (_, id) => !isCompatible && id.endsWith('00')), restart('a', () => false)],
    };
  }

  test('are compared while only some are upgraded', long, async () => {
    expect(found(await onPair((pair) => upgrade(pair, false)))).toEqual(['SC-24 replica lost writes']);
    expect((await onPair((pair) => upgrade(pair, true), all)).verdict).toBe('conforms');
  });

  test.each([
    [true, []],
    [false, ['SC-24 node does not catch up']],
  ])('that a procedure adds must catch up, and those that it removes need not (%#)', long, async (joins, expected) => {
    const result = await onPair((pair) => ({
      steps: [
        { adds: ['c'], run: async () => Object.assign(pair, { skips: (node: string) => !joins && node === 'c' }) },
        { removes: ['b'], run: async () => pair.down.add('b') && 'b is gone' },
      ],
    }));
    expect(found(result)).toEqual(expected);
    expect(result.verdict).toBe(joins ? 'conforms' : 'violates');
  });
});

describe('the move of a shard', () => {
  function move(shards: Shards, flaw?: 'removes first' | 'never ends'): Procedure<StepFunction> {
    async function run(signal: AbortSignal): Promise<void> {
      Object.assign(shards, { isMoving: true, isLocked: true });
      await working(1000, signal);
      const copied = [...shards.of('b')];
      if (flaw === 'removes first') Object.assign(shards, { owner: 'a' });
      await working(2000, signal);
      for (const id of copied) shards.of('a').add(id);
      Object.assign(shards, { owner: 'a', isMoving: flaw === 'never ends', isLocked: false });
    }
    return { steps: [{ run }, { until: async () => shards.owner === 'a' }] };
  }

  test('has its stall measured, although the other shard goes on', async () => {
    const result = await onShards(move);
    expect(result.verdict).toBe('conforms');
    expect(row(result, 'the procedure work ran')?.[1]).toMatch(/^about (2\.9|3|3\.[12]) s$/);
  });

  test.each([
    ['for longer than the kit waits for a write', 9000, /^about (8\.[7-9]|9|9\.[12]) s$/],
    ['for a moment', 200, /^about [1-4]\d\d ms$/],
  ])('has its stall measured if it holds its writes %s', long, async (_, ms, stall) => {
    const result = await onShards((shards) => {
      async function run(signal: AbortSignal): Promise<string> {
        Object.assign(shards, { isLocked: true, whileLocked: 'waits' });
        await working(ms, signal);
        shards.isLocked = false;
        return 'the shard was locked';
      }
      return { steps: [{ run }] };
    });
    expect(result.verdict).toBe('conforms');
    expect(row(result, 'the procedure work ran')?.[1]).toMatch(stall);
  });

  test('must copy before it hands the shard over', async () => {
    expect(found(await onShards((shards) => move(shards, 'removes first')))[0]).toMatch(/^DU-1/);
  });

  test('must end', long, async () => {
    expect(found(await onShards((shards) => move(shards, 'never ends')))).toEqual(['OP-1 move stays open']);
  });
});

test('a moment that only random scenarios meet is found and shrunk', long, async () => {
  // From its second second on, the command holds the only copy of the data.
  const runbook = (pair: Pair): Procedure<StepFunction> => ({
    steps: [
      {
        async run(signal) {
          await working(1000, signal);
          await working(10_000, signal).catch(() => [...pair.ids.values()].forEach((ids) => void ids.clear()));
          return 'it ran';
        },
      },
    ],
  });
  const result = await onPair(runbook, { ...all, runs: 60, shrinkExecutions: 60 });
  const steps = result.findings[0]?.scenario.steps ?? [];
  expect(steps).toContainEqual({ do: 'killCommand' });
  const moment = Number(steps.flatMap((step) => (step.do === 'runProcedure' && 'ms' in step ? step.ms : []))[0]);
  expect(moment).toBeGreaterThanOrEqual(1000);
  expect(moment).toBeLessThan(2200);
});
