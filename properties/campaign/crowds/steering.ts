import { setImmediate as turn } from 'node:timers/promises';
import type { SyncAdapter } from '../../../adapters/adapter.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { newJudge } from '../../judging/index.ts';
import { runSync } from '../execute.ts';
import type { Follow } from '../plan/progress.ts';
import type { Reach } from '../types.ts';
import { naming } from './circumstances.ts';

/** Chooses scenarios by what they meet on the reference, and the target has met least. */
export class Steering {
  readonly #reference: SyncAdapter;
  readonly #profile: Profile;
  /** What the reference has met in any candidate, and in how many scenarios that were chosen. */
  readonly #foreseen = new Map<string, number>();
  /** In how many scenarios the target has met each. */
  readonly #met = new Map<string, number>();

  constructor(reference: SyncAdapter, profile: Profile) {
    this.#reference = reference;
    this.#profile = profile;
  }

  /** How much of what the reference has shown to exist the target has met; undefined before anything was chosen. */
  get reach(): Reach | undefined {
    const missed = [...this.#foreseen.keys()].filter((name) => !this.#met.has(name)).sort();
    return this.#foreseen.size === 0 ? undefined : { known: this.#foreseen.size, missed };
  }

  /** The best of so many candidates. Between two of them others get their turn, since scenarios may be under way. */
  async best<T extends { readonly scenario: Scenario }>(count: number, draw: () => T): Promise<T> {
    let best = this.#previewed(draw());
    for (let nth = 1; nth < count; nth += 1) {
      await turn();
      const next = this.#previewed(draw());
      if (next.gain > best.gain) best = next;
    }
    for (const name of best.names) this.#foreseen.set(name, (this.#foreseen.get(name) ?? 0) + 1);
    return best.candidate;
  }

  /** Follows one scenario on the target. */
  follow(): Follow {
    const [own, namesOf] = [new Set<string>(), naming()];
    return (_, before, after, command) => {
      for (const name of namesOf(command, before, after)) {
        if (!own.has(name)) this.#met.set(name, (this.#met.get(name) ?? 0) + 1);
        own.add(name);
      }
    };
  }

  #previewed<T extends { readonly scenario: Scenario }>(candidate: T) {
    const [names, namesOf] = [new Set<string>(), naming()];
    runSync(this.#reference, candidate.scenario, newJudge([], this.#profile), (command, _, before, after) => {
      for (const name of namesOf(command, before, after)) names.add(name);
      return undefined;
    });
    for (const name of names) this.#foreseen.set(name, this.#foreseen.get(name) ?? 0);
    return { candidate, names, gain: [...names].reduce((sum, name) => sum + this.#worthOf(name), 0) };
  }

  /** A bug seldom shows at the first occasion, so each further one is worth half. What was hoped for in vain loses less. */
  #worthOf(name: string): number {
    return 0.5 ** (this.#met.get(name) ?? 0) / (1 + (this.#foreseen.get(name) ?? 0));
  }
}
