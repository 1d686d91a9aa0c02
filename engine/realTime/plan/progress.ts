import type { Property } from '../../../properties/questions/index.ts';
import type { Follow } from '../../running/execute.ts';
import type { Episode } from '../../scenarios/scripts/goals/episodes.ts';
import { type Situation, type Stage, subjects } from '../../scenarios/scripts/goals/situation.ts';
import type { SituationResult } from '../../verdict/types.ts';

/** What is known of a situation so far. */
interface Standing {
  readonly situation: Situation;
  obstacle: string | undefined;
  plays: number;
  isReached: boolean;
}

/** Follows which situations of the plan have come about. */
export class PlanProgress {
  readonly #standings = new Map<string, Standing>();
  readonly #chosen: readonly string[];
  readonly #judged: readonly string[];

  /**
   * @param chosen the properties of the chosen suites; a situation that none of them judges is not part of the plan.
   * @param judged the properties that the target can be judged by, in the order in which a judge counts them.
   */
  constructor(chosen: readonly Property[], judged: readonly Property[]) {
    this.#chosen = chosen.map(({ id }) => id);
    this.#judged = judged.map(({ id }) => id);
  }

  /** Makes the situations of an episode part of the plan. */
  enter({ stages, obstacle }: Episode): void {
    for (const stage of stages) {
      for (const situation of stage.situations.filter(({ judgedBy }) => judgedBy.some(this.#isChosen))) {
        const standing = { situation, obstacle: obstacle ?? this.#obstacleTo(situation, stage), plays: 0 };
        if (!this.#standings.has(keyOf(situation)))
          this.#standings.set(keyOf(situation), { ...standing, isReached: false });
      }
    }
  }

  /** The properties that wait for situations which the episode could bring about. */
  waitingFor({ stages }: Episode): readonly string[] {
    return this.#standingsOf(stages)
      .filter(({ obstacle, isReached }) => obstacle === undefined && !isReached)
      .flatMap(({ situation }) => this.#judgesOf(situation));
  }

  /** Follows one play of an episode. */
  follow({ stages }: Episode): Follow {
    const byStep = stages.flatMap((stage) => stage.commands.map(() => this.#standingsOf([stage])));
    const evidence = new Map<Standing, Set<string>>();
    const shown = new Set<Standing>();
    let counted: Uint32Array = new Uint32Array(this.#judged.length);
    let step = 0;
    return ({ exercised, failures }, before, after) => {
      const spoken = this.#judged.filter((_, nth) => exercised[nth] !== counted[nth]);
      counted = exercised.slice();
      for (const standing of byStep[step] ?? []) {
        if (!evidence.has(standing)) standing.plays += 1;
        const { shows } = standing.situation;
        if (shows === undefined || shows(before, after)) shown.add(standing);
        const now = shown.has(standing) ? spoken : [];
        const all = new Set([...(evidence.get(standing) ?? []), ...now]);
        evidence.set(standing, all);
        const judges = this.#judgesOf(standing.situation);
        const hasFailed = failures.some(({ property, index }) => index === step && judges.includes(property));
        standing.isReached ||= hasFailed || judges.every((id) => all.has(id));
      }
      step += 1;
    };
  }

  /** What became of each situation, by subject. */
  results(): readonly SituationResult[] {
    const standings = [...this.#standings.values()];
    return subjects.flatMap((subject) =>
      standings
        .filter(({ situation }) => situation.subject === subject)
        .map((standing) => {
          const { name, judgedBy } = standing.situation;
          const properties = judgedBy.filter(this.#isChosen);
          return { subject, situation: name, properties, ...fateOf(standing) };
        }),
    );
  }

  readonly #isChosen = (id: string): boolean => this.#chosen.includes(id);

  #judgesOf({ judgedBy }: Situation): readonly string[] {
    return judgedBy.filter((id) => this.#isChosen(id) && this.#judged.includes(id));
  }

  #obstacleTo(situation: Situation, { commands }: Stage): string | undefined {
    if (commands.length === 0) return 'the target cannot be asked for them';
    return this.#judgesOf(situation).length > 0 ? undefined : 'the target cannot do what their properties need';
  }

  #standingsOf(stages: readonly Stage[]): readonly Standing[] {
    return stages.flatMap(({ situations }) => situations.flatMap((each) => this.#standings.get(keyOf(each)) ?? []));
  }
}

function keyOf({ subject, name }: Situation): string {
  return `${subject}: ${name}`;
}

function fateOf({ obstacle, plays, isReached }: Standing): Pick<SituationResult, 'reason' | 'missed'> {
  if (obstacle !== undefined) return { reason: obstacle };
  if (isReached) return {};
  if (plays === 0) return { reason: 'the run ended before their turn (see --time and --runs)', missed: true };
  return { reason: `they did not come about in ${plays === 1 ? 'one try' : `${plays} tries`}`, missed: true };
}
