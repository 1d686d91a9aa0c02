import type { Facts, Subject } from '../../properties/questions/index.ts';
import type { Failure } from '../running/checker/judge.ts';
import { type Causes, concerns, isCause } from './causes/causes.ts';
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
  /** The name of the deviation that has damaged the catalog, which all checks inside a frontend read. */
  ofCatalog: string | undefined;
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
  noteFailure(failure: Failure, facts: Facts): void {
    for (const entry of this.#entries) if (excuses(entry, failure, facts)) this.#add(entry, failure.subject ?? {});
  }

  /** The name of the deviation after which this subject is not judged; undefined when it is judged. */
  after(subject: Subject | undefined): string | undefined {
    return this.#subjects.find((each) => concerns(subject, each.subject))?.deviation;
  }

  #add(entry: KnownDeviation, named: Subject): void {
    if (entry.subject === 'catalog') {
      this.ofCatalog ??= nameOf(entry);
      this.counts.set(this.ofCatalog, 1);
      return;
    }
    const parts = entry.subject === undefined ? [] : partsOf[entry.subject];
    const subject: Subject = Object.fromEntries(parts.map((part) => [part, named[part]]));
    if (parts.some((part) => named[part] === undefined) || this.after(subject) !== undefined) return;
    const deviation = nameOf(entry);
    this.#subjects.push({ subject, deviation });
    this.counts.set(deviation, (this.counts.get(deviation) ?? 0) + 1);
  }
}

/** The reason under which a property counts what it has not judged after a deviation. */
export function reasonAfter(deviation: string): string {
  return `its subject has the known deviation ${deviation}`;
}
