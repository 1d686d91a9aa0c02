import type { Ledger } from '../judging/index.ts';
import { AskedLedger } from './askedLedger.ts';
import { type Asked, ledgerFields } from './asking.ts';
import type { History } from './history.ts';

/** A history with a number that tells what it holds. */
export interface Entry {
  readonly history: History;
  readonly number: number;
  /** The same for each field of its ledger. */
  readonly fields: readonly number[];
  /** The ledger for those whose questions are noted. */
  readonly asked: Ledger;
}

/** Keeps one of all histories that hold the same. */
export interface HistoryPool {
  /**
   * The entry of a history that holds the same as this one.
   *
   * @param before the entry of the history that it was made from: what both share need not be read.
   */
  entryOf(history: History, before?: Entry): Entry;
}

/** A pool without histories, which notes what is asked of their ledgers. */
export function newHistoryPool(noted: Asked): HistoryPool {
  const entries = new Map<string, Entry>();
  const texts = new Map<string, number>();
  const numberOf = (text: string): number => {
    const number = texts.get(text) ?? texts.size;
    texts.set(text, number);
    return number;
  };
  return {
    entryOf: (history, before) => {
      const { ledger } = history;
      const fields = ledgerFields.map((field, nth) => {
        const isShared =
          before !== undefined && Reflect.get(before.history.ledger, field) === Reflect.get(ledger, field);
        return (isShared ? before.fields[nth] : undefined) ?? numberOf(fieldText(ledger, field));
      });
      const key = fields.join();
      const known = entries.get(key);
      if (known !== undefined) return known;
      const entry = { history, number: entries.size, fields, asked: new AskedLedger(ledger, noted) };
      entries.set(key, entry);
      return entry;
    },
  };
}

function fieldText(ledger: Ledger, field: string): string {
  return JSON.stringify(Reflect.get(ledger, field), (_, value: unknown) =>
    value instanceof Set || value instanceof Map ? [...value] : value,
  );
}
