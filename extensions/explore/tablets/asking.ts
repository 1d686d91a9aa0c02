import type { Observation } from '../../../adapters/adapter.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { type Ledger, newLedger } from '../../../properties/questions/index.ts';
import type { Facts } from '../keys/recall.ts';
import { SOURCES, views } from './viewNumbers.ts';

/** The fields of a ledger. */
export const ledgerFields = Object.keys(newLedger());

/** What can be asked about a transition, as the numbers of facts. Of several, this is the first. */
export const questions = {
  /** How the step ended, how long it took and what it touched, as two halves of a fingerprint. */
  course: 0,
  /** Why the command was refused. */
  message: 2,
  /** Which tasks have ended. */
  ended: 3,
  nowMs: 4,
  wholeLedger: 5,
  /** What a client saw before the step, and what it sees afterwards. */
  before: 6,
  after: 6 + SOURCES,
  ledger: 6 + 2 * SOURCES,
} as const;

/** How many facts that makes. */
export const QUESTIONS = questions.ledger + ledgerFields.length;

/** A getter for each field of a ledger. A proxy would do the same, several times slower. */
const ledgerGetters = {};
ledgerFields.forEach((field, nth) => {
  Object.defineProperty(ledgerGetters, field, {
    get(this: { held: Readonly<Record<string, unknown>>; facts: Facts }) {
      this.facts.ask(questions.ledger + nth);
      return this.held[field];
    },
  });
});

/** The ledger, but noting which of its fields are read. */
export function askedLedger(held: Ledger, facts: Facts): Ledger {
  return Object.assign(Object.create(ledgerGetters), { held, facts });
}

/** An observation that notes what is asked of it. The time and what was touched may be asked for nothing. */
export class AskedObservation implements Observation {
  private readonly look: Observation;
  private readonly first: number;
  private readonly facts: Facts;
  /** The sources that were noted already, as bits. */
  private noted = 0;

  /** @param first the number of its first fact. */
  constructor(look: Observation, first: number, facts: Facts) {
    this.look = look;
    this.first = first;
    this.facts = facts;
  }

  get nowMs(): number {
    return this.look.nowMs;
  }

  get touched(): Observation['touched'] {
    return this.look.touched;
  }

  get ended(): Observation['ended'] {
    this.facts.ask(questions.ended);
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

  /** Properties ask for the same views hundreds of times. */
  private note(sources: number): void {
    if ((this.noted & sources) === sources) return;
    this.noted |= sources;
    for (let nth = 0; nth < SOURCES; nth += 1) if ((sources & (1 << nth)) !== 0) this.facts.ask(this.first + nth);
  }
}

/** The outcome, but noting whether anybody asks why a command was refused. */
export function askedOutcome(outcome: Outcome, facts: Facts): Outcome {
  if (outcome.kind !== 'refused') return outcome;
  return {
    kind: 'refused',
    get message() {
      facts.ask(questions.message);
      return outcome.message;
    },
  };
}
