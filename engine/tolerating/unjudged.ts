import type { Inspection } from '../../adapters/adapter.ts';
import type { Facts, Subject } from '../../properties/questions/index.ts';
import type { Failure } from '../running/checker/judge.ts';
import { type Causes, concerns, isCause } from './causes/causes.ts';
import { tablesDamagedBy, tablesOf } from './causes/damagedTables.ts';
import { excuses, type KnownDeviation, nameOf, type SubjectKind } from './deviation.ts';

/** The members that make a subject of each kind. */
const partsOf: Readonly<Record<Exclude<SubjectKind, 'catalog'>, readonly Exclude<keyof Subject, 'tablets'>[]>> = {
  tablet: ['tablet'],
  replica: ['tablet', 'backend'],
  load: ['load'],
  job: ['job'],
  path: ['backend', 'path'],
};

/** The subjects of one run on which a known deviation has been recognised, and which are not judged from then on. */
export class Unjudged {
  /** How many there are, by the name of the deviation. */
  readonly counts = new Map<string, number>();
  /** For each table whose catalog is damaged, the name of the deviation. */
  readonly #tables = new Map<string, string>();
  readonly #subjects: { readonly subject: Subject; readonly deviation: string }[] = [];
  readonly #entries: readonly KnownDeviation[];

  constructor(known: readonly KnownDeviation[]) {
    this.#entries = known.filter(({ subject }) => subject !== undefined);
  }

  /** Recognises deviations by a cause that the run shows, before anything has failed. */
  noteCauses(causes: Causes): void {
    if (Object.values(causes).every((subjects) => subjects.length === 0)) return;
    for (const entry of this.#entries) {
      const [[fact = '', value] = [], ...more] = Object.entries(entry.when ?? {});
      if (isCause(fact) && value === true && more.length === 0) for (const each of causes[fact]) this.#add(entry, each);
    }
  }

  /** Recognises a deviation by a failure that its entry names. */
  noteFailure(failure: Failure, facts: Facts, tablesByFact?: Inspection['tablesByFact']): void {
    for (const entry of this.#entries.filter((each) => excuses(each, failure, facts))) {
      if (entry.subject !== 'catalog') this.#add(entry, failure.subject ?? {});
      else for (const table of tablesDamagedBy(entry, failure, tablesByFact)) this.#addTable(nameOf(entry), table);
    }
  }

  /** The name of a deviation that has damaged the tables of this incident; undefined when it is judged. */
  afterDamage(incident: Failure): string | undefined {
    const deviations = tablesOf(incident).map((table) => this.#tables.get(table));
    return deviations.includes(undefined) ? undefined : deviations[0];
  }

  /** The name of the deviation after which this subject is not judged; undefined when it is judged. */
  after(subject: Subject | undefined): string | undefined {
    return this.#subjects.find((each) => concerns(subject, each.subject))?.deviation;
  }

  #addTable(deviation: string, table: string): void {
    if (this.#tables.has(table)) return;
    this.#tables.set(table, deviation);
    this.#count(deviation);
  }

  #count(deviation: string): void {
    this.counts.set(deviation, 1 + (this.counts.get(deviation) ?? 0));
  }

  #add(entry: KnownDeviation, named: Subject): void {
    if (entry.subject === 'catalog') return;
    const parts = entry.subject === undefined ? [] : partsOf[entry.subject];
    const subject: Subject = Object.fromEntries(parts.map((part) => [part, named[part]]));
    if (parts.some((part) => named[part] === undefined) || this.after(subject) !== undefined) return;
    const deviation = nameOf(entry);
    this.#subjects.push({ subject, deviation });
    this.#count(deviation);
  }
}

/** The reason under which a property counts what it has not judged after a deviation. */
export function reasonAfter(deviation: string): string {
  return `its subject has the known deviation ${deviation}`;
}
