import type { SyncAdapter } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Follow } from '../../running/execute.ts';
import type { Reach } from '../../verdict/types.ts';
import { drawInTurns, ranked } from './candidates.ts';
import { metBy, naming } from './circumstances.ts';

/** A third one adds about a tenth to the catches, and more than that to the time of a fast program. */
const CANDIDATES = 2;

/** Chooses scenarios by the combinations that they meet on the reference: the rarer in what it has learnt, the better. */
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
    return this.#foreseen.size === 0 ? undefined : this.reachOf(this.#met);
  }

  /** The same for a target that has met these. */
  reachOf(met: Pick<ReadonlySet<string>, 'has'>): Reach {
    return reachAmong(this.combinations, met);
  }

  /** What the reference has shown to exist. */
  get combinations(): readonly string[] {
    return [...this.#foreseen.keys()];
  }

  /** Counts the combinations of a scenario, which makes them worth less. */
  learn(names: Iterable<string>, times = 1): void {
    for (const name of names) this.#foreseen.set(name, (this.#foreseen.get(name) ?? 0) + times);
  }

  /** The best of a few scenarios. Nothing is learnt, so the choice does not depend on earlier ones. */
  choose(draw: () => Scenario): Scenario {
    const previews = Array.from({ length: CANDIDATES }, () => this.#previewed({ scenario: draw() }));
    return ranked(previews, ({ gain }) => gain)[0].candidate.scenario;
  }

  /** The best of so many candidates, which is learnt. */
  async best<T extends { readonly scenario: Scenario }>(count: number, draw: () => T): Promise<T> {
    const previews = ranked(await drawInTurns(count, () => this.#previewed(draw())), ({ gain }) => gain);
    for (const [nth, { names }] of previews.entries()) this.learn(names, nth === 0 ? 1 : 0);
    return previews[0].candidate;
  }

  /** Follows one scenario on the target. */
  follow(): Follow {
    const step = naming((name) => this.#met.set(name, (this.#met.get(name) ?? 0) + 1));
    return (_, before, after, command) => step(command, before, after);
  }

  /** A candidate is tried as soon as it is drawn, while the model still recalls its steps. */
  #previewed<T extends { readonly scenario: Scenario }>(candidate: T) {
    const names = metBy(this.#reference, candidate.scenario);
    return { candidate, names, gain: [...names].reduce((sum, name) => sum + this.#worthOf(name), 0) };
  }

  /** A bug seldom shows at the first occasion, so each further one is worth half. What was hoped for in vain loses less. */
  #worthOf(name: string): number {
    return 0.5 ** (this.#met.get(name) ?? 0) / (1 + (this.#foreseen.get(name) ?? 0));
  }
}

/** How many of the known combinations a target has met. */
export function reachAmong(known: readonly string[], met: Pick<ReadonlySet<string>, 'has'>): Reach {
  return { known: known.length, missed: known.filter((name) => !met.has(name)).sort() };
}
