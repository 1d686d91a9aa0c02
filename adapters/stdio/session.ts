import type { Command, Outcome, Scenario, Topology } from '../../model/scenario.ts';
import { type AsyncSession, type Capability, type Observation, UnreliableError } from '../adapter.ts';
import type { Conversation } from './conversation.ts';
import { Observer } from './observing.ts';
import { Picture } from './picture.ts';
import type { Program } from './program.ts';
import type { Answers, WireChanges, WireShown } from './wireTypes.ts';

/** What the sessions of one program share. */
export interface Connection {
  readonly program: Program;
  readonly conversation: Conversation;
  readonly timeoutMs: number;
  readonly able: ReadonlySet<Capability>;
  /** The findings for which a scenario was repeated with a comparison after every command. */
  readonly confirmed: Set<string>;
}

interface Order {
  readonly command: Command;
  readonly choices: readonly number[];
}

/** After so many answers with changes, the program is asked for the whole observation, to compare. */
const CHANGES_BETWEEN_COMPARISONS = 10;

/** One scenario in a cluster of the program. */
export class ProgramSession implements AsyncSession {
  readonly #connection: Connection;
  readonly #topology: Topology;
  readonly #observer = new Observer();
  readonly #applied: Order[] = [];
  #picture = new Picture();
  /** The picture came with the answer before, and was not looked at yet. */
  #isFresh = false;
  #taken: WireShown | undefined;
  #hasToldChanges = false;
  #uncompared = 0;
  #foreseen: Scenario | undefined;
  /** The answer to the next command, if that was sent ahead. */
  #ahead: Promise<Answers['applied']> | undefined;

  constructor(connection: Connection, topology: Topology) {
    this.#connection = connection;
    this.#topology = topology;
  }

  async open(): Promise<void> {
    const { conversation, timeoutMs } = this.#connection;
    const { observation } = await conversation.ask('done', { ask: 'open', topology: this.#topology }, timeoutMs);
    this.#picture = new Picture();
    this.#see(observation);
  }

  foresee(scenario: Scenario): void {
    this.#foreseen = scenario;
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    const answer = this.#ahead ?? this.#send({ command, choices });
    this.#ahead = undefined;
    this.#applied.push({ command, choices });
    const { outcome, observation, changes } = await answer;
    if (changes === undefined) this.#see(observation);
    else this.#seeChanges(changes, observation);
    if (this.#uncompared >= CHANGES_BETWEEN_COMPARISONS) await this.#compare();
    return outcome;
  }

  async observe(): Promise<Observation> {
    const shown = await this.#shown();
    this.#sendAhead();
    const taken = this.#observer.take(shown, this.#taken);
    this.#taken = shown;
    if ('observation' in taken) return taken.observation;
    throw this.#connection.program.giveUp('nonsense', `what the program shows cannot be: ${taken.nonsense}`);
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (!this.#hasToldChanges) return;
    const { confirmed } = this.#connection;
    const next = this.#foreseen?.commands[this.#applied.length];
    if (this.#ahead !== undefined && next !== undefined) await this.apply(next, this.#nextChoices());
    if (this.#uncompared > 0) await this.#compare();
    if (findings.every((finding) => confirmed.has(finding))) return;
    await this.#repeat();
    for (const finding of findings) confirmed.add(finding);
  }

  async close(): Promise<void> {
    const { conversation, timeoutMs } = this.#connection;
    await this.#ahead;
    await conversation.ask('done', { ask: 'close' }, timeoutMs);
  }

  #send({ command, choices }: Order): Promise<Answers['applied']> {
    const { conversation, timeoutMs, able } = this.#connection;
    // Where time is real it has to pass.
    const waitMs = command.do === 'advance' && !able.has('virtualTime') ? command.seconds * 1000 : 0;
    return conversation.ask('applied', { ask: 'apply', command, choices }, timeoutMs + waitMs, this.#picture.shown);
  }

  /** The program works on the next command while the kit judges this one. It still has only one request at a time. */
  #sendAhead(): void {
    const command = this.#foreseen?.commands[this.#applied.length];
    if (command === undefined) return;
    this.#ahead = this.#send({ command, choices: this.#nextChoices() });
    // Whoever waits for the answer is told what went wrong.
    this.#ahead.catch(() => undefined);
  }

  #nextChoices(): readonly number[] {
    return this.#foreseen?.choices[this.#applied.length] ?? [];
  }

  #see(observation: WireShown | undefined): void {
    this.#isFresh = observation !== undefined;
    this.#uncompared = 0;
    if (observation !== undefined) this.#picture.replace(observation);
  }

  #seeChanges(changes: WireChanges, observation: WireShown | undefined): void {
    const { program, able } = this.#connection;
    const refusal = (why: string) => program.giveUp('nonsense', `the program answered apply with changes, ${why}`);
    if (observation !== undefined) throw refusal('and with an observation as well. Expected one of the two.');
    if (!able.has('virtualTime')) throw refusal('which can only be checked with the capability virtualTime.');
    if (!this.#picture.change(changes)) throw refusal('but has not shown a whole observation since open.');
    this.#isFresh = true;
    this.#hasToldChanges = true;
    this.#uncompared += 1;
  }

  async #shown(): Promise<WireShown> {
    const known = this.#isFresh ? this.#picture.shown : undefined;
    const shown = known ?? (await this.#askForWhole());
    if (known === undefined) this.#see(shown);
    this.#isFresh = false;
    return shown;
  }

  async #askForWhole(): Promise<WireShown> {
    const { conversation, timeoutMs } = this.#connection;
    return (await conversation.ask('observed', { ask: 'observe' }, timeoutMs, this.#picture.shown)).observation;
  }

  /** A change that was left out would make the kit judge a cluster that does not exist. */
  async #compare(): Promise<void> {
    const difference = this.#picture.differenceFrom(await this.#askForWhole());
    const commands = this.#applied.slice(-this.#uncompared).map(({ command }) => command.do);
    this.#uncompared = 0;
    if (difference === undefined) return;
    const message = `the program left out a change, or told a wrong one, in its answers to ${commands.join(', ')}: in the answer to observe, ${difference}`;
    throw new UnreliableError(this.#connection.program.giveUp('nonsense', message).message);
  }

  /** A change that came late is no longer seen in the end, but may have caused a finding. */
  async #repeat(): Promise<void> {
    this.#foreseen = undefined;
    await this.close();
    await this.open();
    for (const { command, choices } of this.#applied.splice(0)) {
      await this.#shown();
      await this.apply(command, choices);
      if (this.#uncompared > 0) await this.#compare();
    }
  }
}
