import {
  type AsyncSession,
  GoneError,
  type Inspection,
  type Observation,
  TargetError,
} from '../../../adapters/adapter.ts';
import type { Command, CommandKind, Outcome } from '../../../model/scenario.ts';
import { type Clients, StatementHeld } from './clients.ts';
import { inspectAll } from './inspectors.ts';
import { stepAt } from './listing.ts';
import type { Simulation } from './simulation.ts';

const hanging: Outcome = { kind: 'refused', message: 'threads of the frontend wait for each other for good' };
const endingLeader: readonly CommandKind[] = ['changeLeader', 'crashFrontend', 'restore'];

/**
 * The session with what the agent says of exceptions and locks. After a deadlock it does nothing more.
 * @param leading gives the simulation of the process that leads now
 */
export function watched(session: AsyncSession, clients: Clients, leading: () => Simulation): AsyncSession {
  const watch = new Watch(session, clients, leading);
  return {
    ...session,
    apply: (command) => watch.apply(command),
    observe: () => watch.observe(),
    inspect: (isLast) => watch.inspect(isLast),
    close: () => clients.settle().finally(() => session.close()),
  };
}

class Watch {
  readonly #session: AsyncSession;
  readonly #clients: Clients;
  readonly #leading: () => Simulation;
  /** For each process of the scenario, its last turn in the setup and in each step. */
  readonly #ends = new Map<Simulation, number[]>();
  #steps = 0;
  #isAllDue = false;

  constructor(session: AsyncSession, clients: Clients, leading: () => Simulation) {
    this.#session = session;
    this.#clients = clients;
    this.#leading = leading;
    this.#endStep();
  }

  async apply(command: Command): Promise<Outcome> {
    this.#isAllDue = command.do === 'inspection';
    try {
      if (endingLeader.includes(command.do)) await this.#clients.settle();
      return this.#hasHung()
        ? hanging
        : await this.#session.apply(this.#isAllDue ? { do: 'advance', seconds: 0 } : command, []);
    } catch (error) {
      if (error instanceof StatementHeld) return { kind: 'done' };
      // The views may contradict each other once the agent has thrown a thread out of its work.
      if (this.#hasHung() && !(error instanceof GoneError)) return hanging;
      // An answer may name a table that came while the views were not read.
      if (this.#leading().notices.blocksViews && error instanceof TargetError && error.fault === 'nonsense')
        return { kind: 'indefinite', message: error.message };
      throw error;
    } finally {
      this.#endStep();
    }
  }

  async observe(): Promise<Observation> {
    const seen = await this.#session.observe();
    if (!this.#hasHung() && !this.#leading().notices.blocksViews) return seen;
    const { parts: _, ...whole } = seen;
    return { ...whole, isStale: true };
  }

  /** The other checks need a leader that is between two pieces of work. */
  inspect(isLast: boolean): Promise<Inspection> {
    const { inspect } = this.#session;
    const others = inspect === undefined || this.#hasHung() || this.#clients.isBusy ? [] : [inspect];
    const own = [...this.#ends].map(([{ notices }, ends]) => notices.take((turn) => stepAt(turn, ends), isLast));
    return inspectAll([...own.map((each) => async () => each), ...others], isLast || this.#isAllDue);
  }

  #hasHung(): boolean {
    return [...this.#ends.keys(), this.#leading()].some(({ notices }) => notices.hasHung);
  }

  #endStep(): void {
    if (!this.#ends.has(this.#leading())) this.#ends.set(this.#leading(), new Array<number>(this.#steps).fill(0));
    for (const [{ turns }, ends] of this.#ends) ends.push(turns);
    this.#steps += 1;
  }
}
