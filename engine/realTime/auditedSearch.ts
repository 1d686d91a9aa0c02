import { judgeScenario, nothingIfRestless, scenariosEnd, type Underway, walkOptionsOf } from '../campaign/underway.ts';
import { isOver } from '../running/pacing/timeLimit.ts';
import { seededFor } from '../scenarios/seeded.ts';
import { chosenWalk, type RealTimeSource } from '../scenarios/sources.ts';

/** The core promises are checked only after the last command, so a scenario that the time limit cuts short is wasted. */
const WALK_LENGTH = 25;

const source: RealTimeSource = 'walk';

/**
 * The search on a running cluster that is judged by the core promises alone. One scenario runs at a time, since the faults of another
 * would keep the cluster from healing.
 */
export class AuditedSearch {
  /** It has no plan and no crowds to account for. */
  readonly account = {};
  readonly #underway: Underway;

  constructor(underway: Underway) {
    this.#underway = underway;
  }

  /** Whether more scenarios are wanted, and there is time for them. */
  get isOpen(): boolean {
    const { options, gathered } = this.#underway;
    return gathered.runs < options.runs && !isOver(scenariosEnd(this.#underway));
  }

  /**
   * Judges scenarios until their number or their time is reached.
   * @throws TargetError when the conversation breaks
   */
  async run(): Promise<void> {
    const { options, gathered } = this.#underway;
    const drawing = { options: walkOptionsOf({ ...options, length: Math.min(options.length, WALK_LENGTH) }) };
    while (this.isOpen) {
      const scenario = chosenWalk(drawing, seededFor(options.seed, source, gathered.runs));
      await judgeScenario(this.#underway, { scenario, run: gathered.runs + 1, source }).catch(nothingIfRestless);
    }
  }
}
