/** Begins commands while others still wait, and notes what happens until all have answered. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { timed, timingOf } from '../../../model/commands/timing.ts';
import type { Command, Outcome, TimedCommand } from '../../../model/scenario.ts';
import { type Happening, NoAnswer, type TargetError } from '../../adapter.ts';
import { stacksOf, thrownBy } from '../blame.ts';
import { OpenWaits } from '../openWaits.ts';
import type { Patience } from './patience.ts';
import { placeOf } from './places.ts';
import type { Runner } from './runner.ts';
import type { Timer } from './timers.ts';

/** What the commands are sent to. */
export interface Stage {
  readonly runner: Runner;
  readonly patience: Patience;
  /** Whether the wait before has ended near a change of the system's own, so that even a single command may race with it. */
  readonly isAimed: boolean;
  /** Is filled while the commands run, so that it is there even if one of them throws or hangs. */
  readonly happenings: Happening[];
  /** Begins the nth of the commands. */
  apply(command: Command, nth: number): Outcome | Promise<Outcome>;
  /** A copy of an answer, whose form is checked. */
  checked(command: Command, answer: Outcome): Outcome;
  /** Whether the system shows something else than when this was last asked. */
  hasChanged(): Promise<boolean>;
}

/**
 * Which command the running code belongs to. Only this can tell commands apart that begin in one tick, and then await a promise before
 * their first timer. It costs time, so it is on for no others.
 */
const caller = new AsyncLocalStorage<number>();

/**
 * Plays the first of the commands, and each further one that finds an earlier one still waiting when its turn comes.
 *
 * @returns the outcomes of those that were begun. The others have found nothing left to overlap with.
 */
export async function play(stage: Stage, commands: readonly TimedCommand[]): Promise<readonly Outcome[]> {
  const { runner, patience } = stage;
  const startMs = runner.nowMs;
  let timers = 0;
  const calls = new Calls(stage, commands);
  runner.timers.keepsPlaces = commands.length > 1 || stage.isAimed;
  runner.timers.onSet = (timer) => calls.noteTimer(timer);
  try {
    await calls.beginDue();
    const prepare = (timer: Timer): Promise<void> => calls.prepareFor(timer);
    const span = () => patience.spanFor(calls.waiting());
    for await (const timer of runner.whileWaiting(() => calls.areWaiting(), prepare, span)) {
      timers += 1;
      await calls.endTurn(timer);
      await calls.beginDue();
    }
    patience.noteAnswer({ ms: runner.nowMs - startMs, timers });
    return calls.result();
  } catch (error) {
    if (error instanceof NoAnswer) for (const command of calls.waiting()) patience.noteHang(command);
    throw error instanceof NoAnswer ? calls.withPlaces(error) : error;
  } finally {
    calls.end();
    runner.timers.keepsPlaces = false;
    runner.timers.onSet = undefined;
  }
}

class Calls {
  readonly #stage: Stage;
  readonly #commands: readonly TimedCommand[];
  readonly #outcomes: Outcome[] = [];
  readonly #waiting = new Set<number>();
  /** For the timers that the commands have set, directly or through other timers: which command that was. */
  readonly #owners = new Map<Timer, number>();
  /** The timers that were set in this turn, and whose owner is not known yet. */
  #fresh: Timer[] = [];
  readonly #callers = new Map<Timer, number | undefined>();
  /** For the commands of a kind that has hung before. */
  readonly #openWaits = new Map<number, OpenWaits>();
  #begun = 0;
  /** How often the system has come to rest since the last command began. */
  #turns = 0;
  #thrown: TargetError | undefined;

  constructor(stage: Stage, commands: readonly TimedCommand[]) {
    this.#stage = stage;
    this.#commands = commands;
  }

  areWaiting(): boolean {
    return this.#waiting.size > 0 && this.#thrown === undefined;
  }

  waiting(): readonly Command[] {
    return this.#commands.filter((_, call) => this.#waiting.has(call));
  }

  /** The same error, which names the first command that waits, and the place of each as far as that is known. */
  withPlaces({ message }: NoAnswer): NoAnswer {
    const stacks = [...this.#waiting].flatMap((call) =>
      stacksOf(`where ${this.#commands[call]?.do} waits`, this.#openWaits.get(call)?.frames() ?? []),
    );
    const [first] = this.waiting();
    return new NoAnswer(message, first && `apply ${first.do}`, stacks);
  }

  end(): void {
    for (const waits of this.#openWaits.values()) waits.end();
  }

  noteTimer(timer: Timer): void {
    this.#fresh.push(timer);
    if (timer.origin !== undefined) this.#callers.set(timer, caller.getStore());
  }

  async beginDue(): Promise<void> {
    while (this.#isNextDue()) {
      const call = this.#begin();
      if (this.#isNextDue()) this.#assignTimers(call);
      else {
        await this.#stage.runner.settle();
        this.#assignTimers(call);
        this.#turns += 1;
      }
    }
    // A look bears its time. Just before the next timer that would be later than the state is, and rule out the true order.
    if (this.#commands.length > 1 && this.areWaiting()) await this.#stage.hasChanged();
  }

  /** A look costs time, so a command that is alone gets one only around the timers that are not its own. */
  async prepareFor(timer: Timer): Promise<void> {
    if (!this.#owners.has(timer)) await this.#stage.hasChanged();
  }

  /** @param timer what has woken the system; undefined for I/O. */
  async endTurn(timer: Timer | undefined): Promise<void> {
    const owner = timer === undefined ? [...this.#waiting][0] : this.#owners.get(timer);
    this.#assignTimers(owner);
    if (timer !== undefined) this.#owners.delete(timer);
    this.#turns += 1;
    if (owner === undefined && timer !== undefined && (await this.#stage.hasChanged())) this.#note({ is: 'changes' });
  }

  result(): readonly Outcome[] {
    if (this.#thrown !== undefined) throw this.#thrown;
    return this.#outcomes;
  }

  #isNextDue(): boolean {
    const next = this.#commands[this.#begun];
    if (next === undefined) return false;
    return this.#begun === 0 || (this.areWaiting() && (timingOf(next).overlap ?? 0) <= this.#turns);
  }

  #begin(): number {
    const call = this.#begun;
    const command = this.#commands[call];
    if (command === undefined) throw new RangeError('no command is left');
    const { shuffle } = timingOf(command);
    if (shuffle !== undefined) this.#stage.runner.timers.shuffle(shuffle);
    this.#begun += 1;
    this.#turns = 0;
    this.#waiting.add(call);
    this.#note({ is: 'begins', call });
    const answered = (outcome: Outcome): void => {
      this.#outcomes[call] = this.#stage.checked(command, outcome);
      this.#waiting.delete(call);
      this.#note({ is: 'answers', call });
    };
    const waits = this.#stage.patience.hasHung(command) ? new OpenWaits() : undefined;
    if (waits !== undefined) this.#openWaits.set(call, waits);
    const send = () => this.#stage.apply(timed(command, {}), call);
    const apply = waits === undefined ? send : () => waits.follow(send);
    // The kit's own call is that of the first command, which would get the blame for what a later one throws.
    const failed = (error: unknown): void => {
      this.#thrown ??= thrownBy(`apply ${command.do}`, error);
    };
    try {
      const sharesTick = this.#commands.some((each) => timingOf(each).overlap === 0);
      const answer = this.#stage.runner.call(sharesTick ? () => caller.run(call, apply) : apply);
      if (answer instanceof Object && 'then' in answer) Promise.resolve(answer).then(answered).catch(failed);
      else answered(answer);
    } catch (error) {
      failed(error);
    }
    return call;
  }

  /** A command that answers may hand a lock to one that waits without a timer, which then sets the timers of that turn. */
  #assignTimers(woken: number | undefined): void {
    const timers = this.#fresh;
    this.#fresh = [];
    if (woken === undefined || timers.length === 0) return;
    const withTimer = new Set(this.#owners.values());
    const call = this.#waiting.has(woken) ? woken : ([...this.#waiting].find((each) => !withTimer.has(each)) ?? woken);
    for (const timer of timers) {
      this.#owners.set(timer, call);
      const waiter = this.#callers.get(timer) ?? call;
      if (this.#waiting.has(waiter) && timer.origin !== undefined) this.#noteWait(waiter, timer.delayMs, timer.origin);
    }
  }

  #noteWait(call: number, delayMs: number, origin: Error): void {
    this.#stage.happenings.push({
      atMs: this.#stage.runner.nowMs,
      is: 'waits',
      call,
      delayMs,
      get place() {
        return placeOf(origin);
      },
    });
  }

  #note(happening: Pick<Happening, 'is' | 'call'>): void {
    this.#stage.happenings.push({ atMs: this.#stage.runner.nowMs, ...happening });
  }
}
