import type * as fc from 'fast-check';
import type { Scenario, Topology } from '../../../model/scenario.ts';
import type { Property } from '../../../properties/questions/index.ts';
import type { Follow } from '../../running/execute.ts';
import { type Author, type Episode, episodeOf, type Groups, planFor } from '../../scenarios/scripts/goals/episodes.ts';
import { generateOnce } from '../../scenarios/seeded.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import type { SituationResult } from '../../verdict/types.ts';
import { PlanProgress } from './progress.ts';

/** An episode can miss its moment. It is played so often, and beyond that only for a MUST that has had nothing to judge at all. */
const MOST_PLAYS = 3;

/** A scenario, and who follows its steps. */
export interface Play {
  readonly scenario: Scenario;
  readonly follow?: Follow;
}

/** The fixed scenarios that put the core promises to the test on a running cluster, before anything is drawn. */
export class Plan {
  readonly #write: (author: Author) => Episode;
  readonly #progress: PlanProgress;
  readonly #musts: readonly string[];
  readonly #groups: ReturnType<typeof planFor>;
  /** How often each episode was played. */
  readonly #plays = new Map<Author, number>();
  /** Those that have had their turn, whether they were needed or not. */
  readonly #offered = new Set<Author>();

  /**
   * @param chosen the properties of the chosen suites.
   * @param judged the properties that the target can be judged by, in the order in which a judge counts them.
   */
  constructor(
    options: WalkOptions & { readonly topology: Topology },
    chance: fc.Random,
    chosen: readonly Property[],
    judged: readonly Property[],
  ) {
    const { topology } = options;
    this.#groups = planFor(topology, options.capabilities);
    this.#write = (author) =>
      generateOnce(chance, (random) => episodeOf(author, options, topology, random, this.#plays.get(author)));
    this.#progress = new PlanProgress(chosen, judged);
    this.#musts = chosen.filter(({ level }) => level === 'must').map(({ id }) => id);
    for (const author of [...this.#groups.first, ...this.#groups.last].flat())
      this.#progress.enter(this.#write(author));
  }

  /** One pass through the episodes that are still needed, in groups that can be played side by side. */
  *pass(isExercised: (id: string) => boolean): Generator<readonly Play[]> {
    const starvesMust = (waiting: readonly string[]): boolean =>
      waiting.some((id) => this.#musts.includes(id) && !isExercised(id));
    yield* this.opening();
    for (let again = 1; again < MOST_PLAYS; again += 1) yield* this.#among(this.#groups.first, starvesMust);
    yield* this.#among(this.#groups.last, isDue);
  }

  /** The beginning of a pass, which holds no episode twice. So several clusters can take from it. */
  opening(): Generator<readonly Play[]> {
    return this.#among(this.#groups.first, isDue);
  }

  /** Which part of the opening has had its turn, from 0 to 1. */
  get progress(): number {
    const { first } = this.#groups;
    return first.filter((group) => group.some((author) => this.#offered.has(author))).length / first.length;
  }

  /** What became of each situation. */
  results(): readonly SituationResult[] {
    return this.#progress.results();
  }

  /** @param isNeeded told which properties wait for an episode, and how often it was played. */
  *#among(
    groups: Groups,
    isNeeded: (waiting: readonly string[], plays: number) => boolean,
  ): Generator<readonly Play[]> {
    for (const group of groups) {
      yield group.flatMap((author) => {
        this.#offered.add(author);
        const episode = this.#write(author);
        return isNeeded(this.#progress.waitingFor(episode), this.#plays.get(author) ?? 0)
          ? [this.#play(author, episode)]
          : [];
      });
    }
  }

  #play(author: Author, episode: Episode): Play {
    this.#plays.set(author, (this.#plays.get(author) ?? 0) + 1);
    return { scenario: episode.scenario, follow: this.#progress.follow(episode) };
  }
}

function isDue(waiting: readonly string[], plays: number): boolean {
  return waiting.length > 0 && plays < MOST_PLAYS;
}
