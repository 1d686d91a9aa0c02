import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { conversationWith, recordedReleases } from '../testing/conversation.ts';
import { argumentsOf, Replay, recordedCalls } from '../testing/replay.ts';
import { readFrame } from '../wire/brpc.ts';
import { Cursor } from '../wire/cursor.ts';
import { finishTask, taskTypes } from '../wire/messages/agent.ts';
import { loadTxnCommit, loadTxnRollback } from '../wire/messages/frontendService.ts';
import { reportExecStatus, resultType } from '../wire/messages/plans.ts';
import { decode } from '../wire/thrift.ts';

/** Takes the rows that the backends have handed to the frontend since the last time. */
function takeRows({ lines }: Replay): string[] {
  const responses = [...lines.values()].flatMap((line) => line?.written.splice(0) ?? []);
  return responses
    .filter((bytes) => bytes.toString('latin1', 0, 4) === 'PRPC')
    .map((bytes) => readFrame(new Cursor(bytes)).attachment)
    .flatMap((attachment) => (attachment.length === 0 ? [] : decode(resultType, attachment).rows))
    .map((row) => cellsOf(new Cursor(row)).join());
}

function cellsOf(row: Cursor): string[] {
  return row.isAtEnd ? [] : [row.take(row.byte()).toString(), ...cellsOf(row)];
}

/** Calls are made side by side, so their order is chance. */
function inAnyOrder(values: readonly object[]): string[] {
  return values
    .map((value) => JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? String(part) : part)))
    .sort();
}

describe.each(recordedReleases)('in a conversation with the frontend of %s', (release) => {
  const conversation = conversationWith(release);
  const answered: { readonly sql: string; readonly got: string[]; readonly shown: string[] }[] = [];
  let replay: Replay;

  beforeAll(async () => {
    replay = await Replay.of(conversation);
    for (const happening of conversation.happenings) {
      await replay.play(happening);
      if (!('sql' in happening)) continue;
      const { sql, rows } = happening;
      const got = takeRows(replay);
      if (rows !== undefined) answered.push({ sql, got: got.sort(), shown: rows.map((row) => row.join()).sort() });
    }
  });
  afterAll(() => replay.backends.keepOnly([]));

  test('the backends give the rows that the client got', () => {
    expect(answered.length).toBeGreaterThan(8);
    for (const { sql, got, shown } of answered) expect({ sql, rows: got }).toEqual({ sql, rows: shown });
  });

  test('those rows are of the loads that succeeded, also where replicas were copied or had lagged', () => {
    const ofReplicas = answered.filter(({ sql }) => sql.includes('REPLICA('));
    expect(ofReplicas).toHaveLength(6);
    for (const { got } of ofReplicas)
      expect(new Set(got.map((row) => row.split(',')[2]))).toEqual(new Set(['first', 'missed', 'kept']));
  });

  test('they end each task as the frontend accepted it', () => {
    const ended = (calls: readonly Buffer[]) =>
      argumentsOf(finishTask, calls).map((task) => ({
        ...task,
        // The recordings are older than what real backends have shown of this field.
        tablets: task.tablets?.map((each) => ({ ...each, minReadableVersion: 0 })),
        reportVersion: 0,
        copyMs: 0,
      }));
    expect(inAnyOrder(ended(replay.calls))).toEqual(inAnyOrder(ended(recordedCalls(conversation))));
    const { create, publish, clone, drop } = taskTypes;
    expect(ended(replay.calls).map(({ type }) => type)).toEqual(expect.arrayContaining([create, publish, clone, drop]));
  });

  test('they name the replicas that have stored each load, or have failed to', () => {
    const reported = (calls: readonly Buffer[]) =>
      [
        ...argumentsOf(reportExecStatus, calls).filter(({ stored }) => stored !== undefined),
        ...argumentsOf(loadTxnCommit, calls),
        ...argumentsOf(loadTxnRollback, calls),
      ].map(({ stored, failed }) => ({ stored, failed }));
    expect(reported(replay.calls).map(({ stored }) => stored?.length)).toEqual([8, 12, 0, 12, 12]);
    expect(inAnyOrder(reported(replay.calls))).toEqual(inAnyOrder(reported(recordedCalls(conversation))));
    expect(replay.outcomes).toEqual(conversation.happenings.flatMap((each) => ('deed' in each ? [each.outcome] : [])));
  });

  test('they refuse a plan that sorts, and name that and nothing else', () => {
    expect(new Set(replay.notOffered)).toEqual(new Set(['a plan with a node of type 8']));
  });
});
