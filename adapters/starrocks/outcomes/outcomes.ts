import type { Command, OnReplica, Outcome } from '../../../model/scenario.ts';
import { showKinds } from '../../adapter.ts';
import type { TableLook } from '../../observing/look.ts';
import { expectRows } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import type { Answer } from '../connection/wire.ts';
import type { Names } from '../names.ts';
import { contentAt, contentsOf } from './contents.ts';
import { resultSetOf } from './listing.ts';

/** Errors after which a statement may still have had its effect: unknown error, interrupted, timeout, crash of backends. */
export const indefiniteErrors: ReadonlySet<number> = new Set([1105, 1317, 5024, 5077]);

/**
 * A release gives these the number of any refusal, and may wrap them in the message of a cancellation, even after a commit.
 * The time is the one that the kit has set, or between backends half of it, and a busy machine can exceed it.
 */
const timedOut = / reached its timeout of \d+ seconds|\[E1008\]Reached timeout=/;

/** Whether a command only shows something. */
export function isShow({ do: kind }: Command): boolean {
  return showKinds.includes(kind) || kind === 'showBalance';
}

/** How the command ended, given the answer to its last statement. */
export function outcomeOf(command: Command, sql: string, answer: Answer, names: Names): Outcome {
  if (answer.kind === 'error') {
    // What only shows something has no effect that could be in doubt.
    const kind =
      (indefiniteErrors.has(answer.errno) || timedOut.test(answer.message)) && !isShow(command)
        ? 'indefinite'
        : 'refused';
    return { kind, message: answer.message };
  }
  if (isShow(command)) return { kind: 'listed', results: [resultSetOf(sql, expectRows(sql, answer))] };
  switch (command.do) {
    case 'query':
      return {
        kind: 'answered',
        contents: contentsOf(tableRead(command.table, sql, names), sql, names.withoutPadding(expectRows(sql, answer))),
      };
    case 'readReplica':
      return { kind: 'answered', contents: replicaContents(command, sql, answer, names) };
    case 'load':
    case 'commitLoad':
      return loaded(sql, answer);
    default:
      if (answer.kind === 'rows') throw unreadable(sql, 'it has rows, expected none');
      return { kind: 'done' };
  }
}

function replicaContents(command: OnReplica<'readReplica'>, sql: string, answer: Answer, names: Names) {
  return contentAt(tableRead(command.table, sql, names), command, sql, names.withoutPadding(expectRows(sql, answer)));
}

function tableRead(name: string, sql: string, names: Names): TableLook {
  const table = names.table(name);
  if (table === undefined) throw unreadable(sql, "a table was read that SHOW PROC '/dbs/<db>' does not list");
  return table;
}

/** The info of the OK packet tells whether the load is visible (loads.md#answer-to-the-client). */
export function loaded(sql: string, answer: Answer): Outcome {
  const info = answer.kind === 'ok' ? answer.info : '';
  const status = /'status':\s*'(VISIBLE|COMMITTED)'/.exec(info)?.[1];
  if (status === 'VISIBLE' || status === 'COMMITTED') return { kind: 'loaded', status };
  const found = info === '' ? 'nothing' : `"${info.slice(0, 80)}"`;
  throw unreadable(sql, `its info is ${found}, expected {'status':'VISIBLE'} or {'status':'COMMITTED'} among others`);
}
