import { type Adapter, TargetError } from '../../../adapters/adapter.ts';
import type { Failure } from '../../../engine/running/checker/judge.ts';
import { executeScenario } from '../../../engine/running/execute.ts';
import type { LastingHarm } from '../../../engine/running/findings.ts';
import { measureHarm } from '../../../engine/shrinking/recovery/measure.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, Outcome, Scenario } from '../../../model/scenario.ts';
import { type Aftermath, aftermathOn } from '../../../properties/core/index.ts';
import { type Judging, Player } from './player.ts';
import { linesOf, type Situation, situationOf } from './situation.ts';

/** A command of a scenario, and what has come of it in the simulation. */
export interface Cue {
  readonly command: Command;
  readonly outcome: Outcome['kind'];
  readonly situation: Situation;
  /** For a wait: how long that situation must have lasted, because something happens meanwhile that no view shows. */
  readonly heldSeconds: number;
}

/** What a scenario does in the simulation. A fixture holds only commands, so this says which situations it is about. */
export interface Rehearsal {
  readonly cues: readonly Cue[];
  readonly failure: Failure | undefined;
  /** Whether that shows in views and answers, without a look inside any node. */
  readonly isInViews: boolean;
  readonly harm: LastingHarm['level'] | undefined;
  readonly aftermath: Pick<Aftermath, 'atOnce' | 'lasting'>;
}

/** Backends follow the views by a report or two, for example when they delete a replica that the frontend has removed. */
const SETTLING_SECONDS = 5;

/** Which of several failures a scenario is about. */
export type Choose = (failures: readonly Failure[]) => Failure | undefined;

/**
 * Runs a scenario on a target with a virtual clock.
 * @throws TargetError when it does not get to its end there
 */
export async function rehearse(
  simulation: Adapter,
  scenario: Scenario,
  judging: Judging,
  choose: Choose,
): Promise<Rehearsal> {
  const profile = simulation.inForce ?? judging.profile;
  const run = (commands: readonly Command[]) =>
    executeScenario(simulation, { ...scenario, commands }, judging.properties, profile);
  const { failures, interrupted } = await run(scenario.commands);
  if (interrupted !== undefined) throw new TargetError('unable', `the simulation broke off: ${interrupted.message}`);
  const failure = choose(failures);
  const isAmong = (found: readonly Failure[]): boolean =>
    found.some(({ property, kind }) => property === failure?.property && kind === failure.kind);
  const seen = await Player.on(simulation, scenario, judging, async (player) => {
    const cues: Cue[] = [];
    for (const command of scenario.commands) cues.push(await cueOf(command, player));
    const isInViews = isAmong(player.failures);
    const { atOnce, lasting } = await aftermathOn(player, simulation, profile);
    return { cues, isInViews, aftermath: { atOnce, lasting } };
  });
  if (failure === undefined) return { ...seen, failure, harm: undefined };
  const cues = await withoutIdleTime(seen.cues, failure.index, async (commands) =>
    isAmong((await run(commands)).failures),
  );
  return { ...seen, cues, failure, harm: (await measureHarm(simulation, scenario, profile, failure))?.level };
}

async function cueOf(command: Command, player: Player): Promise<Cue> {
  if (command.do !== 'advance') {
    // The look at the aftermath does what `settle` would.
    const outcome = eventOf(command) === 'settle' ? 'done' : (await player.play(command)).kind;
    return { command, outcome, situation: situationOf(player), heldSeconds: 0 };
  }
  let since = { text: '', ms: 0 };
  await player.waitUntil(command.seconds, () => {
    const text = linesOf(situationOf(player)).join();
    if (text !== since.text) since = { text, ms: player.seen.nowMs };
    return false;
  });
  return {
    command,
    outcome: 'done',
    situation: situationOf(player),
    heldSeconds: (player.seen.nowMs - since.ms) / 1000,
  };
}

/**
 * Lets each wait before the failure end soon after its situation is there, unless the failure then stays away. One in which no view
 * changes is there for its time.
 */
async function withoutIdleTime(
  cues: readonly Cue[],
  failedAt: number,
  fails: (commands: readonly Command[]) => Promise<boolean>,
): Promise<readonly Cue[]> {
  let kept = cues;
  for (const [nth, cue] of cues.slice(0, failedAt).entries()) {
    const { command, heldSeconds } = cue;
    if (command.do !== 'advance' || heldSeconds <= SETTLING_SECONDS || heldSeconds >= command.seconds) continue;
    const shorter = kept.with(nth, {
      ...cue,
      command: { ...command, seconds: command.seconds - heldSeconds + SETTLING_SECONDS },
      heldSeconds: SETTLING_SECONDS,
    });
    if (await fails(shorter.map((each) => each.command))) kept = shorter;
  }
  return kept;
}
