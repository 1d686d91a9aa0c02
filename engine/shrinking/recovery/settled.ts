import type { Adapter } from '../../../adapters/adapter.ts';
import { settle, wait } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { executeScenario } from '../../running/execute.ts';
import type { LastingHarm } from '../../running/findings.ts';

/** The harm of a scenario that the reference cannot follow, by what `settle` lists; undefined if the target does not get that far. */
export async function harmBySettling(
  adapter: Adapter,
  scenario: Scenario,
  profile: Profile,
  patienceMs: number,
): Promise<LastingHarm | undefined> {
  const commands = [...scenario.commands, settle, wait(patienceMs), settle];
  const { trace } = await executeScenario(adapter, { ...scenario, commands }, [], profile);
  const [from, last] = [trace[scenario.commands.length - 1], trace[commands.length - 1]];
  if (last?.outcome.kind !== 'done' && last?.outcome.kind !== 'listed') return undefined;
  const rows = last.outcome.kind === 'listed' ? last.outcome.results.flatMap((each) => each.rows) : [];
  return {
    level: rows.some(([harm]) => harm === 'lost') ? 'lost for good' : rows.length > 0 ? 'stuck' : 'healed',
    waitedSeconds: Math.ceil((last.nowMs - (from?.nowMs ?? 0)) / 1000),
    symptoms: rows.map(([, text]) => String(text)),
  };
}
