import { type Adapter, carriesOut, type LawCall } from '../../adapters/adapter.ts';
import type { Scenario, Topology } from '../../model/scenario.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { type Answered, untriedRemarks } from '../running/checker/pauses.ts';
import { runOn } from '../running/execute.ts';
import { askAgain } from '../running/laws.ts';
import { identityOf } from '../scenarios/edits.ts';
import { interruption } from '../search/budget.ts';
import { type EndMs, fairEnd, isOver } from '../search/pacing/timeLimit.ts';
import { judgeOf } from '../tolerating/knowingJudge.ts';
import { emptyTotals, type Totals } from '../verdict/result.ts';
import { addFound, isNews } from '../verdict/tally.ts';
import { asUnconfirmed, keep } from './findings.ts';
import { judgedOf, lawsOf } from './jobs.ts';
import type { CampaignOptions } from './options.ts';
import { policyFor } from './policy.ts';

/** Tries what earlier runs have found, in at most a third of the time, and tells at once what still fails. Such a failure is of run 0. */
export async function tryEarlier(options: CampaignOptions, endMs: EndMs, campaign: Totals): Promise<Totals> {
  const again = emptyTotals();
  const untilMs = fairEnd(endMs, 3);
  again.interrupted = await interruption(async () => {
    for (const each of options.earlier ?? [])
      if ('calls' in each) await tryLaw(options, each.property, each.calls, again);
    for (const scenario of scenariosOf(options))
      if (!isOver(untilMs) && !campaign.bailed) await runAgain(options, scenario, again, untilMs);
  });
  return again;
}

/** Adds the earlier failures that the campaign has not met by itself. So a run that is repeated writes the same report. */
export function addEarlier(totals: Totals, again: Totals): void {
  for (const found of again.found.values()) if (isNews(totals, found)) addFound(totals, found);
  const broken = new Set(totals.counterexamples.map(({ property }) => property));
  totals.counterexamples.push(...again.counterexamples.filter(({ property }) => !broken.has(property)));
  totals.interrupted ??= again.interrupted;
}

/** The keys of the earlier failures that fixtures of fixed bugs have shown. The cases of the last report have no source. */
export function regressionsIn({ found }: Totals): ReadonlySet<string> {
  return new Set([...found].flatMap(([key, { source }]) => (source === undefined ? [] : [key])));
}

async function tryLaw(
  options: CampaignOptions,
  id: string,
  calls: readonly LawCall[],
  { counterexamples }: Totals,
): Promise<void> {
  const law = lawsOf(options).find((each) => each.id === id);
  if (law === undefined || counterexamples.some(({ property }) => property === id)) return;
  const asked = askAgain(law, calls, options.adapter, options.profile, options.triage);
  // Questions from a file may make no sense any more, which says nothing about the target.
  const counterexample = (await asked.catch(() => undefined))?.counterexample;
  if (counterexample === undefined) return;
  counterexamples.push(counterexample);
  options.onCounterexample?.(counterexample);
}

function scenariosOf(options: CampaignOptions): readonly Scenario[] {
  const { adapter, earlier = [] } = options;
  const judged = new Set(judgedOf(options).map(({ id }) => id));
  const scenarios = earlier.flatMap((each) =>
    'scenario' in each && (judged.has(each.property) || isBreakdown(each)) && fits(each.scenario, adapter)
      ? [each.scenario]
      : [],
  );
  const distinct = [...new Map(scenarios.map((scenario) => [identityOf(scenario), scenario])).values()];
  return distinct.slice(0, policyFor(options).mostEarlier);
}

/** Whether the target can run a stored scenario. */
export function fits({ commands, topology }: Scenario, adapter: Adapter): boolean {
  // Waits and statements suit both kinds of cluster, so the commands of a scenario do not always tell which it needs.
  const hasSharedData = adapter.topology?.sharedData !== undefined || adapter.capabilities.has('enableSnapshots');
  if (topology.sharedData !== undefined && !hasSharedData) return false;
  // A stepped system makes the neighbour, further volumes and compute nodes that a scenario asks for. Shrinking leaves fewer of them.
  const fixedIn = (spec: NonNullable<Topology['sharedData']>) =>
    adapter.stepping === undefined
      ? spec
      : { ...spec, neighbour: undefined, volumes: spec.volumes[0], computeNodes: spec.computeNodes.length > 0 };
  const shape = ({ backends, sharedData }: Topology): string =>
    JSON.stringify([backends.map(({ name, disks }) => [name, disks.length]), sharedData && fixedIn(sharedData)]);
  return (
    commands.every((command) => carriesOut(adapter, command)) && shape(adapter.topology ?? topology) === shape(topology)
  );
}

async function runAgain(options: CampaignOptions, scenario: Scenario, again: Totals, untilMs: EndMs): Promise<void> {
  const { adapter } = options;
  const [source] = (options.earlier ?? []).flatMap((each) =>
    'scenario' in each && each.scenario === scenario ? (each.source ?? []) : [],
  );
  const played = { scenario, run: 0, ...(source !== undefined && { source }) };
  const followed = options.triage?.follow(played);
  const judge = followed?.judge ?? judgeOf(options, judgedOf(options));
  const steps: Answered[] = [];
  try {
    await runOn(adapter, scenario, judge, (command, outcome) => void steps.push({ command, outcome }), untilMs);
  } catch (error) {
    if (followed !== undefined || !judge.failures.some(isBreakdown)) throw error;
  }
  for (const remark of untriedRemarks(source ?? 'an earlier counterexample', steps)) options.onUntried?.(remark);
  for (const found of (await followed?.newFailures()) ?? judge.failures.map((failure) => ({ failure, ...played }))) {
    const hasComeAgain = options.earlier?.some(({ property }) => property === found.failure.property) === true;
    keep(options, again, hasComeAgain ? found : asUnconfirmed(options, found));
  }
}
