import { EventEmitter, once } from 'node:events';
import type { FaultSwitch } from '../../../model/replication/state.ts';

/** The faults of a backend that last until they are switched off. They outlast a crash. */
export class Switches {
  readonly #on = new Set<FaultSwitch>();
  readonly #ended = new EventEmitter().setMaxListeners(0);

  /** Whether this fault is in force. */
  has(fault: FaultSwitch): boolean {
    return this.#on.has(fault);
  }

  /** Begins or ends a fault. */
  turn(fault: FaultSwitch, isOn: boolean): void {
    if (isOn) this.#on.add(fault);
    else if (this.#on.delete(fault)) this.#ended.emit(fault);
  }

  /** Ends all of them. */
  heal(): void {
    for (const fault of this.#on) this.turn(fault, false);
  }

  /** Waits while a fault is in force. Rejects at the signal. */
  async outwait(fault: FaultSwitch, signal: AbortSignal): Promise<void> {
    while (this.has(fault)) await once(this.#ended, fault, { signal });
  }
}
