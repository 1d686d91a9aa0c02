import type { Command, Outcome } from '../../../model/scenario.ts';
import { Faults, type Ledger, newLedger } from '../../judging/index.ts';
import { branch } from '../branch.ts';
import { digestOf, exact } from '../keys/encoders.ts';
import { type Fingerprint, mixPrint, newFingerprint } from '../keys/fingerprint.ts';
import { VisitedSet } from '../visited.ts';
import { ledgerFields } from './asking.ts';
import { type LedgerKey, ledgerKey } from './key.ts';

/** A ledger that is never changed again. */
export interface History {
  readonly ledger: Ledger;
  readonly key: LedgerKey;
  /** Its number among the different ledgers of a search. */
  readonly number: number;
  /** The fingerprint of each field, in the order of `ledgerFields`. */
  readonly fields: readonly Fingerprint[];
}

/** The ledgers of a search, each kept once: there are far fewer of them than states. */
export class Histories {
  private readonly seen = new VisitedSet();
  private readonly all: History[] = [];
  readonly first = this.intern(newLedger(), undefined);

  /** The history after something was written to a copy of its ledger. */
  next(before: History, write: (ledger: Ledger) => void): History {
    return this.intern(branch(before.ledger, write, copyOfValue), before);
  }

  private intern(ledger: Ledger, before: History | undefined): History {
    const fields = ledgerFields.map((field, nth) => {
      const value: unknown = Reflect.get(ledger, field);
      const isShared = before !== undefined && Reflect.get(before.ledger, field) === value;
      return (isShared ? before.fields[nth] : undefined) ?? digestOf(exact, value);
    });
    const print = newFingerprint();
    for (const field of fields) mixPrint(print, field);
    const known = this.seen.add(print) ? undefined : this.all[this.seen.numberOf(print)];
    if (known !== undefined) return known;
    const history = { ledger, key: ledgerKey(ledger), number: this.all.length, fields };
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
  if (!Faults.isQuiet(command)) return false;
  if (waiting.size === 0 || outcome.kind !== 'answered') return true;
  return !outcome.contents.some(({ loads }) => loads.some((label) => waiting.has(label)));
}
