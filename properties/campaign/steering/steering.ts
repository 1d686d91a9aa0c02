import type { SyncAdapter } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Follow } from '../plan/progress.ts';
import type { Reach } from '../types.ts';
import { drawInTurns, ranked } from './candidates.ts';
import { metBy, naming } from './circumstances.ts';

/** Chooses scenarios by what they meet on the reference, and the target has met least. */
export class Steering {
  readonly #reference: SyncAdapter;
  /** What the reference has met in any candidate, and in how many scenarios that were chosen. */
  readonly #foreseen = new Map<string, number>();
  /** In how many scenarios the target has met each. */
  readonly #met = new Map<string, number>();

  constructor(reference: SyncAdapter) {
    this.#reference = reference;
  }

  /** How much of what the reference has shown to exist the target has met; undefined before anything was chosen. */
  get reach(): Reach | undefined {
    const missed = [...this.#foreseen.keys()].filter((name) => !this.#met.has(name)).sort();
    return this.#foreseen.size === 0 ? undefined : { known: this.#foreseen.size, missed };
  }

  /** The best of so many candidates. */
  async best<T extends { readonly scenario: Scenario }>(count: number, draw: () => T): Promise<T> {
    const [best] = ranked(await drawInTurns(count, () => this.#previewed(draw())), ({ gain }) => gain);
    for (const name of best.names) this.#foreseen.set(name, (this.#foreseen.get(name) ?? 0) + 1);
    return best.candidate;
  }

  /** Follows one scenario on the target. */
  follow(): Follow {
    const step = naming((name) => this.#met.set(name, (this.#met.get(name) ?? 0) + 1));
    return (_, before, after, command) => step(command, before, after);
  }

  #previewed<T extends { readonly scenario: Scenario }>(candidate: T) {
    const names = metBy(this.#reference, candidate.scenario);
    for (const name of names) this.#foreseen.set(name, this.#foreseen.get(name) ?? 0);
    return { candidate, names, gain: [...names].reduce((sum, name) => sum + this.#worthOf(name), 0) };
  }

  /** A bug seldom shows at the first occasion, so each further one is worth half. What was hoped for in vain loses less. */
  #worthOf(name: string): number {
    return 0.5 ** (this.#met.get(name) ?? 0) / (1 + (this.#foreseen.get(name) ?? 0));
  }
}
