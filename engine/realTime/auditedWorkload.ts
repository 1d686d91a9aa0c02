import type { Capability } from '../../adapters/adapter.ts';
import { isCorePromise } from '../../properties/incidents.ts';
import type { CampaignContext } from '../campaign/context.ts';
import type { ScenarioTrial } from '../campaign/trial.ts';
import { walkOptionsOf } from '../campaign/walkOptions.ts';
import type { RealTimeWorkload } from '../campaign/workload.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';
import { diskFaultScenario } from '../scenarios/diskFaults.ts';
import { sizedInTurn } from '../scenarios/edits.ts';
import { chanceFor, generate, generateOnce } from '../scenarios/seeded.ts';
import type { RealTimeSource } from '../scenarios/sources.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { ScenarioArbitrary } from '../shrinking/arbitrary.ts';

/** The core promises are checked only after the last command, so a scenario that the time limit cuts short is wasted. */
const WALK_LENGTH = 25;

/** Before the usual search, one run in so many is audited, up to the most. Each has the cluster to itself. */
const opening = { oneIn: 10, mostRuns: 2, length: 15 };

/** These provoke known bugs of StarRocks, which a client cannot tell from new ones. The usual search has them, and can. */
const provoking: readonly Capability[] = ['beginLoad', 'stallClones', 'stallPublish', 'changeLeader'];

const source: RealTimeSource = 'walk';

/**
 * The scenarios for a running cluster that is checked by the core promises alone. One scenario runs at a time, since the faults of another
 * would keep the cluster from healing.
 */
export function auditedWorkload(context: CampaignContext): RealTimeWorkload {
  const { options, totals } = context;
  const drawing = walkOptionsOf({ ...options, length: Math.min(options.length, WALK_LENGTH) });
  return {
    stages: () => [[openingAudits(context)], [walks(context, drawing, options.runs)]],
    get hasMore() {
      return totals.runs < options.runs;
    },
  };
}

/** A campaign that has other properties too begins with a few scenarios for the core promises, if it is checked by any. */
export function* openingAudits(whole: CampaignContext): Generator<readonly ScenarioTrial[]> {
  const { options } = whole;
  const judged = whole.judged.filter(({ check }) => isCorePromise(check));
  const adapter = auditedFromOutside(
    options.adapter,
    options.profile,
    judged.map(({ id }) => id),
  );
  if (adapter === options.adapter) return;
  const context = { ...whole, judged, options: { ...options, adapter } };
  const usual = walkOptionsOf({ ...context.options, suites: ['replication'], length: opening.length });
  // A scenario that ends without a table has nothing to audit.
  const kinds = [...usual.capabilities].filter((each) => each !== 'dropTable' && !provoking.includes(each));
  const runs = Math.min(opening.mostRuns, Math.ceil(options.runs / opening.oneIn));
  yield* walks(context, { ...usual, capabilities: new Set(kinds) }, runs);
}

function* walks(context: CampaignContext, drawing: WalkOptions, runs: number): Generator<readonly ScenarioTrial[]> {
  const { options, totals } = context;
  while (totals.runs < runs) {
    const chance = chanceFor(options.seed, source, totals.runs);
    const scenario =
      drawing.diskFaults === undefined
        ? sizedInTurn(generate(new ScenarioArbitrary(drawing), chance), totals.runs, drawing)
        : generateOnce(chance, (random) => diskFaultScenario(totals.runs, drawing, random));
    yield [{ origin: { scenario, run: totals.runs + 1, source }, context, survivesUnrest: true }];
  }
}
