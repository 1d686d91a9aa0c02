/** Gives crash states and failed calls their rows in the table with which a report begins. */

import type { Cost } from '../../../../engine/search/index.ts';
import { figure } from '../../../../reports/cases/figures.ts';
import { WRITES_LOST } from '../../../../reports/cases/incidents.ts';
import type { CheckContext, CostProof } from '../../history/checker.ts';
import { isNote, propertyOf, type StartOutcome, type Trial } from './observations.ts';

type Cell = Omit<Cost<CostProof>, 'column' | 'evidence'>;

const FAILED_CALL = { id: 'failed-call', happened: 'a write or sync failed' };
const CRASH_POINT = { id: 'crash-point', happened: 'a crash hit a file operation' };

/** More than any time in milliseconds. */
const NEVER = 1e10;

/** Data that nobody can read ranks between no loss and the loss of one write. */
const UNREADABLE = 0.5;

function lostCell({ is, items = [] }: StartOutcome, mayLose: boolean): Cell {
  const count = items.length;
  // A store with a budget is asked only for its older writes.
  const beyond = mayLose ? ' beyond the budget' : '';
  if (is === 'refused' || is === 'silent') return { text: 'unknown: nothing can be read', harm: UNREADABLE };
  if (is === 'invented') return { text: 'unknown: a read is garbled', harm: UNREADABLE };
  if (is === 'kept' || is === 'behind' || is === 'unwritable') return { text: `none${beyond}`, harm: 0 };
  const text = `${figure(count)}${is === 'garbled' ? ' garbled' : ''}${beyond}`;
  return { text, harm: count, writes: { atLeast: count } };
}

function recoveryCell({ is, node }: StartOutcome): Cell {
  if (is === 'refused') return { text: 'never: a server does not start', harm: NEVER + 2 };
  if (is === 'silent') return { text: 'never: the store does not serve', harm: NEVER + 1 };
  if (is === 'unwritable') return { text: 'never: the store takes no write', harm: NEVER + 1 };
  return is === 'behind' ? { text: `${node} does not catch up`, harm: NEVER } : { text: 'at the next start', harm: 0 };
}

/** Adds a trial to its row. */
export function addToRow(context: CheckContext, trial: Trial, line: number, mayLose: boolean): void {
  if (isNote(trial)) return;
  const evidence = { lines: [line] };
  const broken = propertyOf(trial);
  const recovery = recoveryCell(trial.outcome);
  // A store that conforms may have such a row, which then says why that is no violation.
  const excuse = broken === undefined || context.isChecked(broken) ? '' : ` (${broken} is not checked)`;
  context.incident(trial.hasFailedCall ? FAILED_CALL : CRASH_POINT, [
    { column: WRITES_LOST, ...lostCell(trial.outcome, mayLose), evidence },
    { column: 'back to normal', ...recovery, text: recovery.text + excuse, evidence },
  ]);
}
