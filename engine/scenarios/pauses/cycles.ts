import type { Abilities, Aim, Incident } from '../../../adapters/adapter.ts';
import { wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { inTurn, oneOf, type Random } from '../random.ts';
import { ended, HELD_SECONDS, holding, throughout } from './aiming.ts';

/** What led a thread to its place in the setup happens again within this time, if at all. */
const aWhile = wait(11_000);

/**
 * The nth attempt, from 0, to make a cycle hang. Its threads came to their places one after the other. They must meet, so one is held
 * between its two locks, while what has brought the other is put off, repeated or brought forward.
 */
export function aimedAtCycle(
  scenario: Scenario,
  { aims = [] }: Incident,
  nth: number,
  target: Abilities,
  random: Random,
): Scenario {
  const [late, ...others] = aims.toSorted((one, other) => other.step - one.step);
  if (late === undefined) return scenario;
  const early = oneOf(random, others);
  const [first, second] = [triggerOf(scenario, early), triggerOf(scenario, late)];
  const held = ({ point }: Aim, trigger: Command) =>
    holding({ do: 'pause', ...point, seconds: oneOf(random, HELD_SECONDS) }, trigger);
  const anew = others.flatMap((aim) => variationsOf(triggerOf(scenario, aim), scenario));
  // Later commands need their table, and their time.
  const canBePutOff = first.do !== 'createTable' && first.do !== 'advance';
  const without = before(scenario, late).filter((_, place) => !canBePutOff || place !== early.step - 1);
  const [again = first] = canBePutOff ? [first] : variationsOf(first, scenario);
  const made = (...parts: readonly (readonly Command[])[]) => ended(scenario, parts.flat(), target, random);
  const plans = [
    () => made(without, held(late, second), [again]),
    () => made(without, held(early, again), [second]),
    () => made(before(scenario, late), held(late, second), anew),
    () => made(before(scenario, early), held(early, first), [second]),
    () => throughout(scenario, early, late.step, random),
    () => throughout(scenario, late, late.step, random),
  ];
  return inTurn(plans, nth)();
}

function triggerOf({ commands }: Scenario, { step }: Aim): Command {
  return commands[step - 1] ?? aWhile;
}

function before({ commands }: Scenario, { step }: Aim): readonly Command[] {
  return commands.slice(0, Math.max(0, step - 1));
}

/** Most commands do nothing a second time, so they get another name or backend. */
function variationsOf(command: Command, { topology }: Scenario): readonly Command[] {
  if (command.do === 'createTable') return [{ ...command, table: `${command.table}again` }];
  if (command.do === 'addBackend') return [{ ...command, backend: `${command.backend}again` }];
  if ('load' in command && 'table' in command) return [{ ...command, load: `${command.load}again` }];
  return 'backend' in command ? topology.backends.map(({ name }) => ({ ...command, backend: name })) : [command];
}
