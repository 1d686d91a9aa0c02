import {
  type CampaignOptions,
  fittedToTarget,
  generationOf,
  OPENING_RUNS,
  type RemoteGenerator,
} from '../../engine/index.ts';
import type { Scenario } from '../../model/scenario.ts';
import { awaitedLater, type Threads, withSecondThread } from './threads.ts';

/** With fewer runs, a thread takes longer to start than it saves. */
const FEWEST_RUNS = 50;

/** So many scenarios are generated before their turn. */
const AHEAD = 20;

/** Runs a campaign. If it is steered, which tries several scenarios on the reference for each one that runs, another thread generates them. */
export function withGenerator<T>(
  campaign: CampaignOptions,
  run: (campaign: CampaignOptions) => Promise<T>,
): Promise<T> {
  if (!isWorthGenerator(campaign)) return run(campaign);
  return withSecondThread((thread) => run({ ...campaign, generator: generatorIn(thread, campaign) }));
}

function isWorthGenerator(campaign: CampaignOptions): boolean {
  const { adapter, runs, shard } = campaign;
  const isSteered = adapter.isSteered === true && adapter.capabilities.has('virtualTime');
  return isSteered && runs >= FEWEST_RUNS && (shard?.count ?? 1) === 1 && isCloneable(generationOf(campaign));
}

/** An adapter may bring functions that generation calls, and these cannot go to another thread. */
function isCloneable(value: object): boolean {
  try {
    structuredClone(value);
    return true;
  } catch {
    return false;
  }
}

/** Has a thread generate the scenarios of a campaign while earlier ones run. */
function generatorIn(thread: Threads, campaign: CampaignOptions): RemoteGenerator {
  const generation = generationOf(fittedToTarget(campaign));
  const combinations = awaitedLater(thread.run('sampleAsOrdered', generation));
  const ordered = new Map<number, Promise<Scenario>>();
  const order = (run: number) => ordered.get(run) ?? awaitedLater(thread.run('generateAsOrdered', { generation, run }));
  const orderAfter = (run: number): void => {
    for (let next = run + 1; next <= Math.min(campaign.runs, run + AHEAD); next += 1) ordered.set(next, order(next));
  };
  orderAfter(OPENING_RUNS);
  return {
    combinations,
    scenarioOf: (run) => {
      const scenario = order(run);
      ordered.delete(run);
      orderAfter(run);
      return scenario;
    },
  };
}
