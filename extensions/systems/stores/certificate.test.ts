/** What a run says of itself, and stores that have values or repair late. */
import { describe, expect, test } from 'vitest';
import { caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { searchSystem } from '../runner/checkSystem.ts';
import { reporting } from '../runner/reporting.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import type { Design } from '../testing/generated/design.ts';
import { type Flaw, openStore } from '../testing/generated/store.ts';
import { memoryCluster, pause } from '../testing/memoryCluster.ts';
import { check } from '../testing/verdicts.ts';
import type { Replicated } from './driver/store.ts';

const plain: Design = {
  layout: 'fixed leader',
  size: 3,
  repair: 'at once',
  hasLocalRead: true,
  hasKeys: false,
  hasValues: false,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 400,
  recoveryMs: 10,
};

function storeWith(design: Partial<Design>, flaw?: Pick<Flaw, 'effect' | 'fault' | 'role'> & Partial<Flaw>) {
  const whole = flaw && { load: 'always' as const, nth: 1, count: 1, ...flaw };
  return () => openStore({ design: { ...plain, ...design }, ...(whole && { flaw: whole }) });
}

test('the facts of a scenario have the counts that the store itself has seen', async () => {
  const seen = { sent: 0, acknowledged: 0 };
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    const frozen = new Set<string>();
    return {
      ...sound,
      async freeze(node, on) {
        await sound.freeze?.(node, on);
        if (on) frozen.add(node);
        else frozen.delete(node);
      },
      async write(id) {
        seen.sent += Number(frozen.size === 2);
        const answer = await sound.write(id);
        seen.acknowledged += Number(answer === 'ok');
        return answer;
      },
    };
  };
  const { claims } = await check(open, { scenarios: ['too many nodes freeze, idle'] });
  expect(seen.sent).toBe(1);
  expect(claims.flatMap(({ evidence }) => evidence.map(({ situation }) => situation))).toEqual([
    'b and c were frozen for 2 s, in which the one write was not acknowledged and the one read was answered',
    `afterwards the application and every node had all ${seen.acknowledged} writes that this cluster had acknowledged`,
  ]);
});

test('a certificate names the targets that a fault has not hit', async () => {
  const { notTried, totals } = await check(storeWith({}), { scenarios: ['a bit flips', 'power of a follower, idle'] });
  expect(totals?.hits).toContainEqual({ fault: 'power', target: 'a follower', isIdle: true, times: 3 });
  expect(notTried).toContain('the fault corruption on a follower when idle, on the leader');
  expect(notTried).toContain('the fault power on a follower under load, on the leader, on a majority, on all nodes');
});

describe('a run that is short of time', () => {
  async function reportAfter(timeLimitMs: number) {
    const options = { timeLimitMs, runs: 0, out: undefined };
    const { target, result, seed } = await inFakeTime(() => searchSystem(storeWith({}), options));
    return caseReport(reporting, caseRecord(reporting, target, result, { target: 'system:a.ts', seed }), {
      out: '',
      complete: true,
    });
  }

  test('has met every fault, and says how far it has come', async () => {
    const { verdictLine, record } = await reportAfter(200_000);
    expect(record.result.totals?.faults.map(({ name }) => name).sort()).toEqual(
      record.faults?.map(({ name }) => name).sort(),
    );
    expect(verdictLine).toMatch(
      /^unknown: out of time after \d+ of \d+ scenarios; none of [\d,]+ acknowledged writes was lost; about \d more minutes? (is|are) needed/,
    );
  });
});

describe('values', () => {
  const objects = { layout: 'erasure-coded', size: 4, hasLocalRead: false, hasValues: true, callMs: 50 } as const;
  const options = { scenarios: ['all nodes crash under load'], bail: true };

  test.each([
    [
      'lists values that it cannot read',
      'is listed, but its value cannot be read; readValue() threw: a chunk is missing',
    ],
    ['garbles values', 'is listed, but its value is wrong'],
  ])('a store that %s has lost them', async (effect, message) => {
    const open = storeWith(objects, { effect, fault: 'crash', role: 'all nodes', count: 10 });
    const { findings, totals } = await check(open, options);
    expect(findings.map(({ failure }) => failure.message)).toContainEqual(expect.stringContaining(message));
    expect(totals?.lost).toBeGreaterThanOrEqual(10);
  });

  test('a write whose value is gone before its name is counted once', async () => {
    const open = () => {
      const store = storeWith(objects)();
      const gone = new Set<string>();
      let hasCrashed = false;
      return {
        ...store,
        stop(node: string) {
          hasCrashed = true;
          return store.stop(node);
        },
        read: async () => (await store.read()).filter((id) => !gone.has(id)),
        async readValue(id: string) {
          if (hasCrashed && id === 'w1') gone.add(id);
          return gone.has(id) ? undefined : store.readValue?.(id);
        },
      };
    };
    const { findings } = await check(open, options);
    expect(findings[0]?.failure.message).toMatch(/^1 acknowledged write is lost: w1 \(waited/);
  });

  test('a driver that ignores them is told so', async () => {
    const open = () => {
      const store = storeWith(objects)();
      return { ...store, write: (id: string) => store.write(id) };
    };
    expect((await check(open, options)).interrupted?.message).toContain('does not return the value that write() got');
  });
});

describe('a store that does not repair at once', () => {
  const options = { scenarios: ['followers crash in turn'], bail: true };

  test.each<Design['repair']>(['lazily', 'on demand'])('conforms if it declares that it repairs %s', async (repair) => {
    expect((await check(storeWith({ repair }), options)).verdict).toBe('conforms');
  });

  test('is told what to declare otherwise', async () => {
    const { findings } = await check(() => ({ ...storeWith({ repair: 'lazily' })(), lazyRepair: false }), options);
    expect(findings[0]?.failure.message).toContain('declare lazyRepair or add repair');
  });

  test('violates if the repair leaves a node behind', async () => {
    const open = () => ({ ...storeWith({ repair: 'on demand' })(), repair: async () => {} });
    expect((await check(open, options)).findings).toMatchObject([
      { status: 'violation', failure: { property: 'SC-24' } },
    ]);
  });
});

// In the order of their names, new ids push older ones off the page, which is then no shorter.
test.for([
  { order: 'as written', sorted: (ids: readonly string[]) => ids },
  { order: 'by name', sorted: (ids: readonly string[]) => ids.toSorted() },
])('a driver that reads only the first page of its ids, $order, gets a hint', async ({ sorted }) => {
  const open = (): Replicated => {
    const sound = memoryCluster('fixed leader');
    return { ...sound, read: async () => sorted(await sound.read()).slice(0, 100) };
  };
  const { findings } = await check(open, { properties: ['DU-1'], bail: true });
  expect(findings[0]?.failure.message).toContain('exactly 100 items, so check that the client reads all pages');
});

test('a store that had shown more, and is left with a round number of writes, gets no hint about pages', async () => {
  const open = (): Replicated => {
    const { readNode: _, ...sound } = memoryCluster('fixed leader');
    const ids: string[] = [];
    let hasCrashed = false;
    return {
      ...sound,
      async stop(node) {
        hasCrashed = true;
        await sound.stop(node);
      },
      async write(id) {
        await pause(5);
        ids.push(id);
        return 'ok';
      },
      read: () => pause(5).then(() => ids.slice(0, hasCrashed ? 100 : undefined)),
    };
  };
  const { findings } = await check(open, { properties: ['DU-1'], bail: true });
  expect(findings[0]?.failure.message).toContain('acknowledged writes are lost: w101,');
  expect(findings[0]?.failure.message).not.toContain('reads all pages');
});
