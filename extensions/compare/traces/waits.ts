import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';

/** The scenario with more commands at its end. */
export function followedBy(scenario: Scenario, more: readonly Command[]): Scenario {
  const commands = [...scenario.commands, ...more];
  return { ...scenario, commands, choices: commands.map((_, nth) => scenario.choices[nth] ?? []) };
}

/** The seconds of the wait that a scenario ends with; 0 if it ends otherwise. */
export function lastWait({ commands }: Scenario): number {
  const last = commands.at(-1);
  return last?.do === 'advance' ? last.seconds : 0;
}

/** The scenario with these waits in place of its last command. The first keeps the decisions. */
export function endingWith(scenario: Scenario, waits: readonly number[]): Scenario {
  const commands = waits.map((seconds): Command => ({ do: 'advance', seconds }));
  return followedBy({ ...scenario, commands: scenario.commands.slice(0, -1) }, commands);
}

/** The last wait in at most so many parts of whole seconds. */
export function divided(scenario: Scenario, parts: number): Scenario {
  const seconds = lastWait(scenario);
  if (seconds <= 1) return scenario;
  const part = Math.ceil(seconds / parts);
  return endingWith(
    scenario,
    Array.from({ length: Math.ceil(seconds / part) }, (_, nth) => Math.min(part, seconds - nth * part)),
  );
}

/** The waits at the end as one. */
export function joined(scenario: Scenario): Scenario {
  const shorter = cutAfter(scenario, scenario.commands.length - 2);
  const [earlier, last] = [lastWait(shorter), lastWait(scenario)];
  return earlier > 0 && last > 0 ? joined(endingWith(shorter, [earlier + last])) : scenario;
}
