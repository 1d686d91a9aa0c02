import type { Passage, TrailReader } from '../../../adapters/adapter.ts';
import type { Simulation } from './simulation.ts';

/**
 * Has `Trails.java` record the work that passes these methods.
 * @param ends the last turn of the setup, and then of each step, by the time that the trails are read
 * @returns what reads them
 */
export async function recordTrails(
  simulation: Simulation,
  methods: readonly string[],
  ends: readonly number[],
): Promise<TrailReader> {
  await simulation.order('trails', ['record', ...methods].join('\n'));
  return async (keepsRepeats = false) => {
    const trails: { isCall: boolean; passages: Passage[] }[] = [];
    const wish = `${keepsRepeats ? 'all' : 'distinct'}\n${ends.join(' ')}`;
    for (const row of (await simulation.order('trails', wish)).match(/.+/g) ?? []) {
      const cells = row.split('\t');
      if (cells[0] === 'trail') trails.push({ isCall: cells[1] === 'true', passages: [] });
      else trails.at(-1)?.passages.push(passageIn(cells));
    }
    return trails;
  };
}

function passageIn([method = '', edge, name = '', line, step, skip, isGuarded]: readonly string[]): Passage {
  return {
    point: edge === 'takes' || edge === 'leaves' ? { method, lock: name, edge } : { method, before: name },
    line: Number(line),
    step: Number(step),
    skip: Number(skip),
    isGuarded: isGuarded === 'true',
  };
}
