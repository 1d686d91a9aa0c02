import type { Outcome } from '../../../model/scenario.ts';
import type { Batch } from '../../adapter.ts';
import { ConfigKeeper } from './configKeeper.ts';
import type { Site } from './site.ts';

/** What became of a command about the whole cluster. */
export interface Deed {
  readonly outcome: Outcome;
  /** Of the backend that it has added. */
  readonly address?: string;
}

/** Where all of a company wait for each other. The first to come says what is done then, and all get its result. */
class Meeting<T> {
  readonly #size: () => number;
  #waiting: ((result: Promise<T>) => void)[] = [];
  #act: (() => Promise<T>) | undefined;

  constructor(size: () => number) {
    this.#size = size;
  }

  attend(act: () => Promise<T>): Promise<T> {
    this.#act ??= act;
    const result = new Promise<T>((resolve) => this.#waiting.push(resolve));
    this.beginIfComplete();
    return result;
  }

  beginIfComplete(): void {
    if (this.#act === undefined || this.#waiting.length < this.#size()) return;
    const result = this.#act();
    this.#act = undefined;
    for (const resolve of this.#waiting.splice(0)) resolve(result);
  }
}

/** The sessions of one {@link Batch}. A scenario by itself is a company of one. */
export class Company {
  /** The configuration is the cluster's, so it is put back once for all. */
  readonly config: ConfigKeeper;
  readonly #gathering = new Meeting<void>(() => this.#present);
  readonly #deed = new Meeting<Deed>(() => this.#present);
  #present = 0;
  #joined = 0;
  #prepared: Promise<void> | undefined;

  constructor(site: Pick<Site, 'journal' | 'tell'>) {
    this.config = new ConfigKeeper(site);
  }

  /** Whether it has, or has had, several members. */
  get isCrowded(): boolean {
    return this.#joined > 1;
  }

  /** One more session belongs to it. All join before any of them gives a command. */
  join(): this {
    this.#present += 1;
    this.#joined += 1;
    return this;
  }

  /** Makes the cluster ready, unless another member does. */
  prepare(act: () => Promise<void>): Promise<void> {
    this.#prepared ??= act();
    return this.#prepared;
  }

  /** Waits until all have come to their next command about the cluster. */
  gather(act: () => Promise<void>): Promise<void> {
    return this.#gathering.attend(act);
  }

  /** Carries that command out once, when all have looked at the cluster as it is before. */
  carryOut(act: () => Promise<Deed>): Promise<Deed> {
    return this.#deed.attend(act);
  }

  /**
   * Nobody waits for this member any more.
   * @returns whether it was the last one
   */
  leave(): boolean {
    this.#present -= 1;
    this.#gathering.beginIfComplete();
    this.#deed.beginIfComplete();
    return this.#present === 0;
  }
}

/** Gives the company of each batch, and a new one for a scenario by itself. */
export function companiesOn(site: Pick<Site, 'journal' | 'tell'>): (batch: Batch | undefined) => Company {
  const known = new WeakMap<Batch, Company>();
  return (batch = {}) => {
    const company = known.get(batch) ?? new Company(site);
    known.set(batch, company);
    return company;
  };
}
