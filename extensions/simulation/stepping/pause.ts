import type { Pause } from '../../../model/commands/pause.ts';
import type { Outcome } from '../../../model/scenario.ts';
import type { Simulation } from './simulation.ts';

/** Hands a pause to the agent, and waits for it as long as it says. One whose point the build lacks is refused. */
export async function carryOutPause(pause: Pause, simulation: Simulation): Promise<Outcome> {
  const { method, before = '', lock = '', holding = '', seconds, skip = 0, times = 1, wait = 0 } = pause;
  const { clock, notices } = simulation;
  if ((before === '') === (lock === '') || (lock === '' && (holding !== '' || pause.edge !== undefined)))
    return {
      kind: 'refused',
      message: 'a pause needs either "before", or "lock" with or without "holding" and "edge"',
    };
  const lacking = await simulation.order(
    'pause',
    [method, before, lock, holding, 1000 * seconds, skip, times, pause.edge, pause.meanwhile].join('\n'),
  );
  // As any wait, it ends at a whole second.
  const endMs = 1000 * (Math.floor(clock.nowMs / 1000) + wait);
  await simulation.advanceUntil(() => (notices.isHolding ? clock.nowMs : endMs));
  return lacking === '' ? { kind: 'done' } : { kind: 'refused', message: `this build lacks ${lacking}` };
}
