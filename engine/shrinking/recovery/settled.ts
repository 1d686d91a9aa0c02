import type { Adapter } from '../../../adapters/adapter.ts';
import { settle, wait } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Outcome, Scenario } from '../../../model/scenario.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import { failureOf } from '../../running/checker/incidents.ts';
import { type Judge, newJudge } from '../../running/checker/judge.ts';
import { type OnStep, runAsync } from '../../running/execute.ts';
import type { LastingHarm } from '../../running/findings.ts';
import { interruption } from '../../search/budget.ts';
import type { FailureKind } from '../../search/finding.ts';
import { findingKey } from '../../search/finding.ts';

/** The harm of a scenario that the reference cannot follow, by what `settle` lists; undefined if the target does not get that far. */
export async function harmBySettling(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
  patienceMs: number,
  incident?: FailureKind,
): Promise<LastingHarm | undefined> {
  const commands = [...scenario.commands, settle, wait(patienceMs), settle];
  const [judge, trace] = [newJudge(incidentProperties, profile), [] as { outcome: Outcome; nowMs: number }[]];
  const note: OnStep = (_, outcome, __, { nowMs }) => void trace.push({ outcome, nowMs });
  if (adapter.mode === 'async') await interruption(() => runAsync(adapter, { ...scenario, commands }, judge, note));
  const [from, last] = [trace[scenario.commands.length - 1], trace[commands.length - 1]];
  if (last?.outcome.kind !== 'done' && last?.outcome.kind !== 'listed') return undefined;
  const rows = last.outcome.kind === 'listed' ? last.outcome.results.flatMap((each) => each.rows) : [];
  rows.push(...recurrences(judge, incident, commands.length - 1).map((text) => ['stuck', text]));
  return {
    level: rows.some(([harm]) => harm === 'lost') ? 'lost for good' : rows.length > 0 ? 'stuck' : 'healed',
    waitedSeconds: Math.ceil((last.nowMs - (from?.nowMs ?? 0)) / 1000),
    symptoms: rows.map(([, text]) => String(text)),
  };
}

/** Says so if an incident has come again at this step or later. */
export function recurrences({ incidents }: Judge, incident: FailureKind | undefined, from: number): readonly string[] {
  const late = incidents
    .filter(({ index }) => index >= from)
    .map(failureOf)
    .map(findingKey);
  return incident !== undefined && late.includes(findingKey(incident)) ? [`it still happens (${incident.kind})`] : [];
}
