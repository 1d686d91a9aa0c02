import { type Adapter, type AsyncSession, type Observation, TargetError } from '../../../adapters/adapter.ts';
import { type Failure, type Judge, newJudge } from '../../../engine/running/checker/judge.ts';
import { stepInSimulation, stepsInRealTime, type TakenStep, type TakeStep } from '../../../engine/running/steps.ts';
import { crashesOn } from '../../../engine/running/wallClock/crashes.ts';
import { withTasksInHand } from '../../../engine/running/wallClock/inHand.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../../model/scenario.ts';
import type { Client, Played } from '../../../properties/core/index.ts';
import type { Property } from '../../../properties/questions/index.ts';

/** What a scenario is judged by. */
export interface Judging {
  readonly properties: readonly Property[];
  readonly profile: Profile;
}

/** A running cluster is looked at so often while the kit waits. */
const POLL_SECONDS = 0.3;

/** Plays commands that are chosen one at a time, and has them judged by what a client can see. */
export class Player implements Client {
  readonly steps: Played[] = [];
  /** Each has the place of its step in {@link steps} as its index. */
  readonly failures: Failure[] = [];
  /** The latest observation. */
  seen: Observation;
  readonly #session: AsyncSession;
  readonly #judge: Judge;
  readonly #take: TakeStep;
  readonly #isRunning: boolean;

  /** Opens a session for a scenario, and closes it after its use. */
  static async on<T>(
    adapter: Adapter,
    scenario: Scenario,
    judging: Judging,
    use: (player: Player) => Promise<T>,
  ): Promise<T> {
    const session = await clientSession(adapter, scenario);
    try {
      return await use(new Player(adapter, session, judging, await session.observe()));
    } finally {
      await session.close().catch(() => undefined);
    }
  }

  private constructor(adapter: Adapter, session: AsyncSession, { properties, profile }: Judging, seen: Observation) {
    this.seen = seen;
    this.#session = session;
    this.#judge = newJudge(properties, adapter.inForce ?? profile);
    this.#isRunning = !adapter.capabilities.has('virtualTime');
    this.#take = this.#isRunning ? stepsInRealTime(crashesOn(adapter)) : stepInSimulation;
  }

  /** How many cases the properties have judged so far. */
  get exercised(): number {
    return this.#judge.exercised.reduce((sum, each) => sum + each, 0);
  }

  /**
   * Carries out a command.
   * @throws TargetError when nobody can know what it has done
   */
  async play(command: Command): Promise<Outcome> {
    const step = await this.#step(command);
    this.steps.push({ ...step, command });
    return step.outcome;
  }

  /**
   * Lets time pass until something is so, and at most so long. That counts as one step.
   * @returns whether it is so
   */
  async waitUntil(seconds: number, isSo: () => boolean = () => false): Promise<boolean> {
    const before = this.seen;
    const waited = (): number => (this.seen.nowMs - before.nowMs) / 1000;
    let isMet = isSo();
    while (!isMet && waited() < seconds) {
      // Long waits are looked into less often.
      const pause = Math.min(seconds - waited(), Math.max(POLL_SECONDS, waited() / 30));
      // A running cluster ends a wait at once if it is at rest.
      if (this.#isRunning) await new Promise((resolve) => setTimeout(resolve, 1000 * pause));
      await this.#step({ do: 'advance', seconds: this.#isRunning ? 0 : Math.ceil(pause) });
      isMet = isSo();
    }
    this.steps.push({
      command: { do: 'advance', seconds: Math.round(waited()) },
      outcome: { kind: 'done' },
      before,
      after: this.seen,
    });
    return isMet;
  }

  async #step(command: Command): Promise<TakenStep> {
    const step = await this.#take(this.#session, command, [], this.seen, this.#judge);
    if (step === undefined) throw new TargetError('timeout', `${command.do} has had no answer`);
    const found = this.#judge.failures.slice(this.failures.length);
    this.failures.push(...found.map((failure) => ({ ...failure, index: this.steps.length })));
    this.seen = step.after;
    return step;
  }
}

/** What simulated backends report about themselves is left out, since real ones report nothing. */
async function clientSession(adapter: Adapter, { topology, commands }: Scenario): Promise<AsyncSession> {
  const opened = await adapter.open(topology, commands);
  const session: AsyncSession = {
    prepare: async (command) => ('prepare' in opened ? opened.prepare(command) : undefined),
    apply: async (command, choices) => opened.apply(command, choices),
    observe: async () => {
      const { witnessed: _, parts: __, ...seen } = await opened.observe();
      return seen;
    },
    close: async () => ('close' in opened ? opened.close() : undefined),
  };
  return adapter.capabilities.has('virtualTime') ? session : withTasksInHand(session);
}
