import type { Command, Outcome, Scenario, Topology } from '../../model/scenario.ts';
import { type AsyncSession, type Capability, type Observation, UnreliableError } from '../adapter.ts';
import type { Conversation, Reply } from './conversation.ts';
import { asTableOutcome, asTables, type Group } from './group.ts';
import { Observer } from './observing.ts';
import { Picture } from './picture.ts';
import type { Program } from './program.ts';
import { seriesGate } from './series.ts';
import type { WireAnyShown, WireChanges, WireShown } from './wireTypes.ts';

/** What the sessions of one program share. */
export interface Connection {
  readonly program: Program;
  readonly conversation: Conversation;
  readonly timeoutMs: number;
  readonly able: ReadonlySet<Capability>;
  /** The findings for which a scenario was repeated with a comparison after every command. */
  readonly confirmed: Set<string>;
  /** Makes the translation for a program that is a single replica group. */
  readonly groupOf?: ((topology: Topology) => Group) | undefined;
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
  readonly #group: Group | undefined;
  #picture = new Picture();
  /** The picture came with the answer before, and was not looked at yet. */
  #isFresh = false;
  #taken: WireShown | undefined;
  #hasToldChanges = false;
  #uncompared = 0;
  #foreseen: readonly Order[] = [];
  /** The answers to the next commands, if those were sent ahead. They may end with failures, or with undefined for what was withheld. */
  #ahead: Promise<Reply | undefined>[] = [];
  /** The last answer to a command did not show the cluster, so a series would end after one request. */
  #isTerse = false;

  constructor(connection: Connection, topology: Topology) {
    this.#connection = connection;
    this.#topology = topology;
    this.#group = topology.sharedData === undefined ? connection.groupOf?.(topology) : undefined;
  }

  async open(): Promise<void> {
    const { conversation, timeoutMs } = this.#connection;
    const { observation } = await conversation.ask('done', { ask: 'open', topology: this.#topology }, timeoutMs);
    this.#picture = new Picture();
    this.#see(observation);
  }

  foresee({ commands, choices }: Scenario): void {
    // Which commands a group is sent is decided one by one.
    if (this.#group !== undefined) return;
    this.#foreseen = commands.map((command, nth) => ({ command, choices: choices[nth] ?? [] }));
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    const own = this.#group?.ownAnswer(command);
    if (own !== undefined) return own;
    const reply = (await this.#replyAhead()) ?? (await this.#send({ command, choices }));
    this.#applied.push({ command, choices });
    const { outcome, observation, changes } = this.#connection.conversation.read('applied', reply, this.#picture.shown);
    this.#isTerse = (observation ?? changes) === undefined;
    if (changes === undefined) this.#see(observation);
    else this.#seeChanges(changes, observation);
    if (this.#uncompared >= CHANGES_BETWEEN_COMPARISONS) await this.#compare();
    return asTableOutcome(outcome, this.#group);
  }

  async observe(): Promise<Observation> {
    const shown = asTables(await this.#shown(), this.#group);
    const taken = this.#observer.take(shown, this.#taken);
    this.#taken = shown;
    if ('observation' in taken) return taken.observation;
    throw this.#connection.program.giveUp('nonsense', `what the program shows cannot be: ${taken.nonsense}`);
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if (!this.#hasToldChanges) return;
    const { confirmed } = this.#connection;
    const sent = (await Promise.allSettled(this.#ahead)).filter((each) => each.status === 'rejected' || each.value);
    const unread = this.#foreseen.slice(this.#applied.length, this.#applied.length + sent.length);
    this.#foreseen = [];
    for (const { command, choices } of unread) await this.apply(command, choices);
    if (this.#uncompared > 0) await this.#compare();
    if (findings.every((finding) => confirmed.has(finding))) return;
    await this.#repeat();
    for (const finding of findings) confirmed.add(finding);
  }

  async close(): Promise<void> {
    const { conversation, timeoutMs } = this.#connection;
    await Promise.allSettled(this.#ahead);
    await conversation.ask('done', { ask: 'close' }, timeoutMs);
  }

  #send({ command, choices }: Order): Promise<Reply> {
    const { conversation, timeoutMs, able } = this.#connection;
    // Where time is real it has to pass.
    const waitMs = command.do === 'advance' && !able.has('virtualTime') ? command.seconds * 1000 : 0;
    return conversation.send({ ask: 'apply', command, choices }, timeoutMs + waitMs);
  }

  /** The answer to the next command, if that is foreseen. */
  async #replyAhead(): Promise<Reply | undefined> {
    const reply = await this.#ahead.shift();
    if (reply !== undefined) return reply;
    const { conversation, timeoutMs } = this.#connection;
    const orders = this.#isTerse ? [] : this.#foreseen.slice(this.#applied.length);
    const changesLeft = CHANGES_BETWEEN_COMPARISONS - this.#uncompared;
    const requests = orders.map((order) => ({ ask: 'apply', ...order }));
    this.#ahead = conversation.relay(requests, changesLeft, timeoutMs) ?? (await this.#sendAhead(orders, changesLeft));
    return this.#ahead.shift();
  }

  /**
   * Sends the foreseen commands, each after the answer to the one before, and leaves the answers to be read later. Judging many steps in
   * a row takes half the time of taking turns with the program on one core, because the processor keeps the judge in its caches.
   */
  async #sendAhead(orders: readonly Order[], changesLeft: number): Promise<Promise<Reply>[]> {
    const mayGoOn = seriesGate(changesLeft);
    const replies: Promise<Reply>[] = [];
    for (const order of orders) {
      const replying = this.#send(order);
      replies.push(replying);
      // A failure is told when its turn comes, so that the steps before it are judged.
      const { line } = await replying.catch(() => ({ line: '' }));
      if (!mayGoOn(line)) break;
    }
    return replies;
  }

  #see(observation: WireAnyShown | undefined): void {
    this.#isFresh = observation !== undefined;
    this.#uncompared = 0;
    if (observation !== undefined) this.#picture.replace(observation);
  }

  #seeChanges(changes: WireChanges, observation: WireAnyShown | undefined): void {
    const { program, able } = this.#connection;
    const refusal = (why: string) => program.giveUp('nonsense', `the program answered apply with changes, ${why}`);
    if (observation !== undefined) throw refusal('and with an observation as well. Expected one of the two.');
    if (!able.has('virtualTime')) throw refusal('which can only be checked with the capability virtualTime.');
    if (!this.#picture.change(changes)) throw refusal('but has not shown a whole observation since open.');
    this.#isFresh = true;
    this.#hasToldChanges = true;
    this.#uncompared += 1;
  }

  async #shown(): Promise<WireAnyShown> {
    const known = this.#isFresh ? this.#picture.shown : undefined;
    const shown = known ?? (await this.#askForWhole());
    if (known === undefined) this.#see(shown);
    this.#isFresh = false;
    return shown;
  }

  async #askForWhole(): Promise<WireAnyShown> {
    const { conversation, timeoutMs } = this.#connection;
    await Promise.allSettled(this.#ahead);
    const reply = await conversation.send({ ask: 'observe' }, timeoutMs);
    return conversation.read('observed', reply, this.#picture.shown).observation;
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
    await this.close();
    await this.open();
    for (const { command, choices } of this.#applied.splice(0)) {
      await this.#shown();
      await this.apply(command, choices);
      if (this.#uncompared > 0) await this.#compare();
    }
  }
}
