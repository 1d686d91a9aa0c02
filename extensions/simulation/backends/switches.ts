import { EventEmitter, once } from 'node:events';
import { type Effect, type FaultSwitch, switches } from '../../../model/commands/switches.ts';

/** In place of a tablet: all that a backend has or will have. */
const ALL = -1;

/** The effect of each switch that the model does not know. */
const unmodelled = {
  failPublications: 'publish fails',
  stallAlters: 'alters stall',
  holdAlters: 'alters stall',
  stallAlterAnswers: 'alter answers stall',
  delayDrops: 'drops late',
  delayTasks: 'tasks late',
  slowTasks: 'tasks slow',
  delayAnswers: 'answers late',
} as const;

/** The name of a switch, also of one that the model does not know. */
export type SwitchName = FaultSwitch | keyof typeof unmodelled;
type AnyEffect = Effect | (typeof unmodelled)[keyof typeof unmodelled];

function isModelled(name: SwitchName): name is FaultSwitch {
  return !(name in unmodelled);
}

function effectsOf(name: SwitchName): readonly AnyEffect[] {
  return isModelled(name) ? switches[name].effects : [unmodelled[name]];
}

/** The faults of a backend that last until they are switched off. They outlast a crash. */
export class Switches {
  /** The tablets that each switch hits. */
  readonly #on = new Map<SwitchName, Set<number>>();
  readonly #ended = new EventEmitter().setMaxListeners(0);

  /** Whether a switch with this effect is on for any of these tablets. */
  has(effect: AnyEffect, ...tabletIds: readonly number[]): boolean {
    for (const [name, hit] of this.#on)
      if (effectsOf(name).includes(effect) && [ALL, ...tabletIds].some((id) => hit.has(id))) return true;
    return false;
  }

  /** Begins or ends a fault: for these tablets, or for all. */
  turn(name: SwitchName, isOn: boolean, tabletIds: readonly number[] = [ALL]): void {
    const hit = this.#on.get(name) ?? new Set();
    for (const id of tabletIds) hit[isOn ? 'add' : 'delete'](id);
    this.#on.set(name, hit);
    if (!isOn) for (const effect of effectsOf(name)) this.#ended.emit(effect);
  }

  /** Ends all of them but `holdAlters`, which is no fault: it makes a schema change last as long as its scenario says. */
  heal(): void {
    for (const [name, hit] of this.#on) if (name !== 'holdAlters') this.turn(name, false, [...hit]);
  }

  /** Waits while a switch with this effect is on for any of these tablets. Rejects at the signal. */
  async outwait(effect: AnyEffect, tabletIds: readonly number[], signal: AbortSignal): Promise<void> {
    while (this.has(effect, ...tabletIds)) await once(this.#ended, effect, { signal });
  }
}
