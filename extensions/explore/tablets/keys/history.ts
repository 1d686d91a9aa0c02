import type { Command, Outcome } from '../../../../model/scenario.ts';
import { Faults, type Ledger, newLedger } from '../../../../properties/questions/index.ts';
import { branch } from '../../breadthFirst/branch.ts';
import { exact } from '../../keys/encoders.ts';
import { Numbering } from '../../keys/numbering.ts';
import { type Row, Rows } from '../../keys/rows.ts';
import { type LedgerKey, ledgerKey } from './key.ts';

/** A ledger that is never changed again. */
export interface History {
  readonly ledger: Ledger;
  /** Its fields as numbers, in their order. */
  readonly row: Row;
  readonly key: LedgerKey;
  /** Its number among the different ledgers of a search. */
  readonly number: number;
  /** The same for its `key.loadNumbers`, of which there are fewer still. */
  readonly loadOrder: number;
}

/** The ledgers of a search, each kept once: there are far fewer of them than states. */
export class Histories {
  readonly first: History;
  private readonly rows = new Rows(newLedger(), {});
  private readonly numbering = new Numbering<Row>(exact);
  private readonly loadOrders = new Numbering(exact);
  private readonly all: History[] = [];

  constructor() {
    const ledger = newLedger();
    this.first = this.intern(ledger, this.rows.rowOf(ledger));
  }

  /** The history after something was written to a copy of its ledger. */
  next({ ledger: record, row }: History, write: (ledger: Ledger) => void): History {
    const ledger = branch(record, write, copyOfValue);
    return this.intern(ledger, this.rows.rowAfter(ledger, { record, row }));
  }

  private intern(ledger: Ledger, row: Row): History {
    const number = this.numbering.numberOf(row);
    const known = this.all[number];
    if (known !== undefined) return known;
    const key = ledgerKey(ledger);
    const history = { ledger, row, key, number, loadOrder: this.loadOrders.numberOf(key.loadNumbers) };
    this.all.push(history);
    return history;
  }
}

/** The lists and records in the maps of a ledger are changed in place as well. */
function copyOfValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice();
  return typeof value === 'object' && value !== null ? { ...value } : value;
}

/** Whether the ledger stays as it is: only time has passed, or a read has shown no load that was still awaited. */
export function leavesHistory({ ledger: { waiting } }: History, command: Command, outcome: Outcome): boolean {
  return Faults.isQuiet(command) && (waiting.size === 0 || !showsAny(outcome, waiting));
}

function showsAny(outcome: Outcome, waiting: Ledger['waiting']): boolean {
  return outcome.kind === 'answered' && outcome.contents.some(({ loads }) => loads.some((label) => waiting.has(label)));
}
