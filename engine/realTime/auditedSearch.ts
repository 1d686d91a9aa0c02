import type { Capability } from '../../adapters/adapter.ts';
import { isCorePromise } from '../../properties/incidents.ts';
import { judgeScenario, nothingIfRestless, scenariosEnd, type Underway, walkOptionsOf } from '../campaign/underway.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';
import { isOver } from '../running/pacing/timeLimit.ts';
import { sizedInTurn } from '../scenarios/edits.ts';
import { seededFor } from '../scenarios/seeded.ts';
import { chosenWalk, type RealTimeSource } from '../scenarios/sources.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';

/** The core promises are checked only after the last command, so a scenario that the time limit cuts short is wasted. */
const WALK_LENGTH = 25;

/** Before the usual search, one run in so many is audited, up to the most. Each has the cluster to itself. */
const opening = { oneIn: 10, mostRuns: 2, length: 15 };

/** These provoke known bugs of StarRocks, which a client cannot tell from new ones. The usual search has them, and can. */
const provoking: readonly Capability[] = ['beginLoad', 'stallClones', 'stallPublish', 'changeLeader'];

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
    const { options } = this.#underway;
    const drawing = walkOptionsOf({ ...options, length: Math.min(options.length, WALK_LENGTH) });
    while (this.isOpen) await judgeWalk(this.#underway, drawing);
  }
}

/**
 * Begins a campaign that has other properties too with a few scenarios for the core promises, if it is judged by any.
 * @throws TargetError when the conversation breaks
 */
export async function openWithAudits(whole: Underway): Promise<void> {
  const { options, gathered } = whole;
  const judged = whole.judged.filter(({ check }) => isCorePromise(check));
  const adapter = auditedFromOutside(
    options.adapter,
    options.profile,
    judged.map(({ id }) => id),
  );
  if (adapter === options.adapter) return;
  const underway = { ...whole, judged, options: { ...options, adapter } };
  const usual = walkOptionsOf({ ...underway.options, suites: ['replication'], length: opening.length });
  // A scenario that ends without a table has nothing to audit.
  const kinds = [...usual.capabilities].filter((each) => each !== 'dropTable' && !provoking.includes(each));
  const runs = Math.min(opening.mostRuns, Math.ceil(options.runs / opening.oneIn));
  while (gathered.runs < runs && !isOver(scenariosEnd(underway)))
    await judgeWalk(underway, { ...usual, capabilities: new Set(kinds) });
}

async function judgeWalk(underway: Underway, drawing: WalkOptions): Promise<void> {
  const { options, gathered } = underway;
  const drawn = chosenWalk({ options: drawing }, seededFor(options.seed, source, gathered.runs));
  const scenario = sizedInTurn(drawn, gathered.runs, drawing);
  await judgeScenario(underway, { scenario, run: gathered.runs + 1, source }).catch(nothingIfRestless);
}
