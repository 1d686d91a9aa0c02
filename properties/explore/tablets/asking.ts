import type { Observation } from '../../../adapters/adapter.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { type Ledger, newLedger } from '../../judging/index.ts';
import { views } from './viewPrints.ts';

/** What somebody has asked about a step. */
export interface Asked {
  /** Of what a client sees, as bits of the places of `viewParts`. */
  viewParts: number;
  /** Fields of the ledger, as bits of their places in `ledgerFields`. */
  ledger: number;
}

/**
 * What can be asked besides the ledger: the parts of what a client saw before the step and afterwards, which tasks have
 * ended, and why the command was refused.
 */
export const viewParts = { before: 0, after: 8, ended: 16, message: 17 } as const;

/** The fields of a ledger. */
export const ledgerFields = Object.keys(newLedger());

/** A getter for each field of a ledger. A proxy would do the same, several times slower. */
const ledgerGetters = {};
ledgerFields.forEach((field, nth) => {
  Object.defineProperty(ledgerGetters, field, {
    get(this: { held: Readonly<Record<string, unknown>>; asked: Asked }) {
      this.asked.ledger |= 1 << nth;
      return this.held[field];
    },
  });
});

/** The ledger, but noting which of its fields are read. */
export function askedLedger(held: Ledger, asked: Asked): Ledger {
  return Object.assign(Object.create(ledgerGetters), { held, asked });
}

/** An observation that notes what is asked of it. The time and what was touched may be asked for nothing. */
export class AskedObservation implements Observation {
  private readonly look: Observation;
  private readonly first: number;
  private readonly asked: Asked;

  /** @param first the place of its first part among `viewParts`. */
  constructor(look: Observation, first: number, asked: Asked) {
    this.look = look;
    this.first = first;
    this.asked = asked;
  }

  get nowMs(): number {
    return this.look.nowMs;
  }

  get touched(): Observation['touched'] {
    return this.look.touched;
  }

  get ended(): Observation['ended'] {
    this.asked.viewParts |= 1 << viewParts.ended;
    return this.look.ended;
  }

  get backends(): Observation['backends'] {
    this.note(views.backends);
    return this.look.backends;
  }

  get tables(): Observation['tables'] {
    this.note(views.tables);
    return this.look.tables;
  }

  get tablets(): Observation['tablets'] {
    this.note(views.tablets);
    return this.look.tablets;
  }

  get indices(): Observation['indices'] {
    this.note(views.tablets);
    return this.look.indices;
  }

  get pending(): Observation['pending'] {
    this.note(views.tasks);
    return this.look.pending;
  }

  get running(): Observation['running'] {
    this.note(views.tasks);
    return this.look.running;
  }

  get scheduled(): Observation['scheduled'] {
    this.note(views.tasks);
    return this.look.scheduled;
  }

  get slots(): Observation['slots'] {
    this.note(views.slots);
    return this.look.slots;
  }

  get hints(): Observation['hints'] {
    this.note(views.hints);
    return this.look.hints;
  }

  get load(): Observation['load'] {
    this.note(views.load);
    return this.look.load;
  }

  private note(view: number): void {
    this.asked.viewParts |= 1 << (this.first + view);
  }
}

/** The outcome, but noting whether anybody asks why a command was refused. */
export function askedOutcome(outcome: Outcome, asked: Asked): Outcome {
  if (outcome.kind !== 'refused') return outcome;
  return {
    kind: 'refused',
    get message() {
      asked.viewParts |= 1 << viewParts.message;
      return outcome.message;
    },
  };
}
