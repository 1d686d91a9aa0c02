import { setImmediate } from 'node:timers/promises';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Command } from '../../model/scenario.ts';
import { type Capability, TargetError, UnreliableError } from '../adapter.ts';
import { createChecks } from './checks.ts';
import { Conversation } from './conversation.ts';
import type { Program } from './program.ts';
import { ProgramSession } from './session.ts';
import schema from './stdio-answer.schema.json' with { type: 'json' };

const checks = createChecks();
const topology = { backends: [] };
const wait: Command = { do: 'advance', seconds: 1 };
const empty = { nowMs: 0, backends: [], tables: [], pending: [], running: [], history: [], scheduled: [], slots: [] };
const slot = { BeId: '1', PathHash: '2', AvailSlots: 2, TotalSlots: 2 };
const ends = { SrcBe: '1', SrcPath: '2', DestBe: '3', DestPath: '4' };
const times = { Timeout: 180, Create: 0, LstSched: 0, LstVisit: 0, Finished: 1000 };
const kinds = { Type: 'REPAIR', Medium: 'HDD', Status: 'REPLICA_MISSING', OrigPrio: 'LOW', DynmPrio: 'LOW' };
const task = { TabletId: '7', State: 'FINISHED', VisibleVer: 1, ErrMsg: '', ...ends, ...times, ...kinds };

interface Script {
  /** What comes with the outcome of the nth command, counted from 1. */
  readonly tells: (nth: number) => object;
  /** What differs from an empty cluster after the nth command. */
  readonly has?: (nth: number) => object;
  readonly able?: readonly Capability[];
}

/** An open session with a program that follows the script, and all that it was asked. */
async function opened({ tells, has = () => ({}), able = ['virtualTime'] }: Script) {
  const asked: string[] = [];
  let nth = 0;
  let isBusy = false;
  const answerTo = (ask: string): object => {
    if (ask === 'open') nth = 0;
    if (ask === 'apply') nth += 1;
    if (ask === 'apply') return { outcome: { kind: 'done' }, ...tells(nth) };
    return ask === 'close' ? {} : { observation: { ...empty, ...has(nth) } };
  };
  const program: Program = {
    exchange: async (line) => {
      const { id, ask } = JSON.parse(line);
      asked.push(ask);
      expect(isBusy, 'a request before the last one was answered').toBe(false);
      isBusy = true;
      await setImmediate();
      isBusy = false;
      return JSON.stringify({ id, ...answerTo(ask) });
    },
    isRelayed: false,
    hasDied: false,
    endBy: () => undefined,
    exchangeAll: () => [],
    giveUp: (fault, message) => new TargetError(fault, message),
    close: async () => undefined,
  };
  const conversation = new Conversation(program, checks);
  const connection = {
    program,
    conversation,
    timeoutMs: 1,
    able: new Set(able),
    confirmed: new Set<string>(),
  };
  const session = new ProgramSession(connection, topology);
  await session.open();
  const steps = async (count: number) => {
    const seen = [];
    for (let left = count; left > 0; left -= 1) {
      await session.apply(wait, []);
      seen.push(await session.observe());
    }
    return seen;
  };
  return { session, asked, steps };
}

describe('the schema of answers', () => {
  it('is a valid schema', () => {
    expect(new Ajv2020().validateSchema(schema)).toBe(true);
  });

  it('lets every field of an observation change', () => {
    expect(Object.keys(schema.$defs.changes.properties)).toEqual(Object.keys(schema.$defs.observation.properties));
  });
});

describe('answers in full', () => {
  it('are checked where they have changed', async () => {
    const { steps } = await opened({
      tells: (nth) => ({ observation: { ...empty, slots: [slot, { ...slot, TotalSlots: nth < 3 ? 2 : -1 }] } }),
    });
    await steps(2);
    await expect(steps(1)).rejects.toThrow('wrong form at /observation/slots/1/TotalSlots');
  });

  it('show each ended task once, also when equal ones move up in the history', async () => {
    const histories = [
      [{ ...task, TabletId: '6' }, task, task],
      [task, task],
      [task, task, task],
    ];
    const { steps } = await opened({ tells: (nth) => ({ observation: { ...empty, history: histories[nth - 1] } }) });
    expect((await steps(3)).map(({ ended }) => ended.length)).toEqual([3, 0, 1]);
  });

  it('are never asked for again', async () => {
    const { session, asked, steps } = await opened({ tells: () => ({ observation: empty }) });
    await steps(12);
    await session.confirm(['a finding']);
    expect(asked).toEqual(['open', ...Array(12).fill('apply')]);
  });
});

describe('the commands of a scenario that is foreseen', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
  afterEach(() => void vi.useRealTimers());

  async function foreseeing(script: Script) {
    const { session, ...others } = await opened(script);
    const commands = Array<Command>(12).fill(wait);
    session.foresee({ profile: 'documented-3.4', suite: 'replication', topology, commands, choices: [] });
    await session.observe();
    return { session, ...others };
  }

  it.each<readonly [string, number, Script['tells']]>([
    ['to the end', 12, () => ({ observation: empty })],
    ['up to an answer that shows nothing', 2, (nth) => (nth < 2 ? { observation: empty } : {})],
    ['up to the next comparison', 10, () => ({ changes: {} })],
    ['up to an open outcome', 1, () => ({ outcome: { kind: 'indefinite', message: 'lost' }, observation: empty })],
    ['for a short time only', 3, () => (vi.advanceTimersByTime(100) ? { observation: empty } : {})],
  ])('are sent ahead %s', async (_how, count, tells) => {
    const { asked, steps } = await foreseeing({ tells });
    await steps(1);
    expect(asked).toEqual(['open', ...Array(count).fill('apply')]);
  });

  it('are observed one by one until the program breaks off', async () => {
    const { steps } = await foreseeing({
      tells: (nth) => (nth < 4 ? { observation: { ...empty, nowMs: nth } } : expect.unreachable('broke off')),
    });
    expect((await steps(3)).map(({ nowMs }) => nowMs)).toEqual([1, 2, 3]);
    await expect(steps(1)).rejects.toThrow('broke off');
  });

  it.each([3, 12])('are compared at the right moment when the scenario ends after %i', async (count) => {
    const has = (nth: number) => ({ nowMs: nth });
    const { session, steps } = await foreseeing({ tells: (nth) => ({ changes: has(nth) }), has });
    await steps(count);
    await expect(session.confirm(['a finding'])).resolves.toBeUndefined();
  });
});

describe('answers with changes', () => {
  it('replace the fields that they have, and leave the others', async () => {
    const changes = [{ nowMs: 5, slots: [slot], history: [task] }, {}, { slots: [] }];
    const { session, steps } = await opened({
      tells: (nth) => ({ changes: changes[nth - 1] }),
      has: (nth) => (nth === 0 ? {} : { nowMs: 5, history: [task], hints: [] }),
    });
    const seen = await steps(3);
    expect(seen.map(({ nowMs, slots, ended }) => [nowMs, slots.length, ended.length])).toEqual([
      [5, 1, 1],
      [5, 1, 0],
      [5, 0, 0],
    ]);
    await expect(session.confirm([])).resolves.toBeUndefined();
  });

  it.each<readonly [string, Script]>([
    ['at /changes/slots/0: "PathHash" is missing', { tells: () => ({ changes: { slots: [{ BeId: '1' }] } }) }],
    ['at /changes: "tabels" is unknown (did you mean tables?)', { tells: () => ({ changes: { tabels: [] } }) }],
    ['at /changes/hints: null is of the wrong type', { tells: () => ({ changes: { hints: null } }) }],
    ['and with an observation as well', { tells: () => ({ changes: {}, observation: empty }) }],
    ['only be checked with the capability virtualTime', { tells: () => ({ changes: {} }), able: [] }],
  ])('are refused: %s', async (message, script) => {
    await expect((await opened(script)).steps(1)).rejects.toThrow(message);
  });

  it.each([
    ['/slots/0/AvailSlots is 1, but by the changes it is 2', { slots: [{ ...slot, AvailSlots: 1 }] }],
    ['/slots/0 is absent, but by the changes it is {"BeId"', { slots: [] }],
    ['/history has a task of tablet 7 from 0 ms that ended as FINISHED', { slots: [slot], history: [task] }],
  ])('are compared with the whole, after ten and at the end: %s', async (message, truth) => {
    const script = { tells: () => ({ changes: { slots: [slot] } }), has: (nth: number) => (nth === 0 ? {} : truth) };
    const long = await opened(script);
    await long.steps(9);
    await expect(long.steps(1)).rejects.toThrow(message);
    const short = await opened(script);
    await short.steps(1);
    await expect(short.session.confirm([])).rejects.toThrow(UnreliableError);
  });

  it('are compared after every command before a finding is believed', async () => {
    const { session, steps } = await opened({
      tells: (nth) => ({ changes: nth === 2 ? {} : { nowMs: nth } }),
      has: (nth) => ({ nowMs: nth }),
    });
    await steps(3);
    await session.confirm([]);
    await expect(session.confirm(['a finding'])).rejects.toThrow(
      'in its answers to advance: in the answer to observe, /nowMs is 2, but by the changes it is 1',
    );
  });

  it('are repeated once for each kind of finding', async () => {
    const { session, asked, steps } = await opened({ tells: () => ({ changes: {} }) });
    await steps(1);
    for (const finding of ['one', 'one', 'another']) await session.confirm([finding]);
    expect(asked.filter((ask) => ask === 'open')).toHaveLength(3);
  });
});
