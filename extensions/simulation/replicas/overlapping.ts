import { GoneError, TargetError, UnreliableError } from '../../../adapters/adapter.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Jvm } from '../stepping/jvm.ts';
import { RemoteFailure } from '../wire/thriftCalls.ts';

/** These are no client's request, so they run to their end although a thread is held. */
const uninterrupted: ReadonlySet<string> = new Set(['advance', 'pause', 'settle', 'await', 'changeLeader']);

/** Lets the commands of a scenario overlap, from its first pause with `meanwhile` on. */
export class Overlapping {
  readonly #jvm: Pick<Jvm, 'clients' | 'simulation'>;
  #isOn = false;

  constructor(jvm: Pick<Jvm, 'clients' | 'simulation'>) {
    this.#jvm = jvm;
  }

  /** Carries out a command. If a thread is held during it, its rest waits for the first command that outlasts the pause. */
  async act(command: Command, act: () => Promise<Outcome>): Promise<Outcome> {
    this.#isOn ||= command.do === 'pause' && command.meanwhile !== undefined;
    if (!this.#isOn) return act();
    const { clients, simulation } = this.#jvm;
    const work = () => act().catch((error: unknown): Outcome => ({ kind: 'refused', message: lostRace(error) }));
    const outcome = await (uninterrupted.has(eventOf(command)) ? work() : clients.suspendable(work));
    if (!simulation.notices.isHolding) await clients.settle();
    return outcome ?? { kind: 'done' };
  }

  /** Reads the views. Two actors can leave what no reader expects, such as no database; then they are not read again. */
  async read(read: () => Promise<void>): Promise<void> {
    if (!this.#isOn) return read();
    await read().catch((error: unknown) => {
      lostRace(error);
      this.#jvm.simulation.notices.hasLeftStatement = true;
    });
  }
}

/** The message of an error that the other actor may have caused. Any other error is thrown again. */
function lostRace(error: unknown): string {
  if (error instanceof GoneError || error instanceof UnreliableError) throw error;
  if (error instanceof TargetError || error instanceof RemoteFailure) return error.message;
  throw error;
}
