/** Plays steps on a replicated store, and notes the situations that its answers show. */
import { Client } from '../client.ts';
import type { Answer, Replicated } from '../driver.ts';
import type { Session } from '../kind.ts';
import { DriverError, type Run } from '../run.ts';
import { someOf } from '../writeHistory.ts';
import { situations } from './bugs.ts';
import { Liveness } from './liveness.ts';
import { Nodes } from './nodes.ts';
import type { ReplicatedStep } from './steps.ts';

/** Systems that give up waiting for their replicas commonly do so within ten seconds. */
const WRITE_TIMEOUT_MS = 12_000;
/** How many further writes are spread over that time. */
const LATER_WRITES = 4;

/** The session of a replicated store. */
export class ReplicatedSession implements Session<ReplicatedStep> {
  readonly #client: Client;
  readonly #nodes: Nodes;
  readonly #liveness: Liveness;
  readonly #writeTimeoutMs: number;
  #isReady = false;
  /** The nodes that were asked, while stopped, for a write that they cannot have. */
  readonly #probed = new Set<string>();
  /** The nodes that were down during an acknowledged write of this scenario, and how. */
  #leftBehind = new Map<string, string>();
  /** Set while all that this scenario did was to crash one follower and to write. */
  #shortOutage: { readonly node: string; readonly fullCopies: number } | undefined;

  constructor(
    private readonly driver: Replicated,
    private readonly run: Run,
  ) {
    const replication = { nodes: driver.nodes.length, quorum: driver.quorum };
    this.#client = new Client(driver, run, { replication, staleReads: driver.staleReads });
    this.#nodes = new Nodes(driver, run, this.#client.history);
    this.#liveness = new Liveness(driver, run, this.#client, this.#nodes);
    this.#writeTimeoutMs = driver.writeTimeoutMs ?? Math.min(driver.settleMs, WRITE_TIMEOUT_MS);
  }

  async apply(step: ReplicatedStep): Promise<void> {
    if (this.run.step === 0) await this.#nodes.assignRoles();
    if (step.do !== 'write') this.#shortOutage = undefined;
    const before = this.#client.acknowledged.length;
    await this.#take(step);
    const written = this.#client.acknowledged.slice(before);
    if (this.#client.hasWriters && written.length > 0)
      this.run.log('client', `acknowledged during the step: ${someOf(written)}`);
  }

  async heal(): Promise<void> {
    if (!this.#isReady) await this.#liveness.ready();
    this.#isReady = true;
    await this.#nodes.endFaults();
    await this.#liveness.write();
    this.#client.stopWriters();
    await this.#liveness.read();
    if (await this.#liveness.caughtUp()) {
      await this.#liveness.agreed();
      await this.#checkShortOutage();
      // A node that has only now rejoined may have brought a failed write with it, or displaced an acknowledged one.
      await this.#liveness.read();
    }
    this.#leftBehind.clear();
    this.#shortOutage = undefined;
  }

  async #take(step: ReplicatedStep): Promise<unknown> {
    switch (step.do) {
      case 'write':
        return this.#nodes.mustTakeWrites ? this.#write() : this.#writeWithoutQuorum(step.patient === true);
      case 'read':
        return step.patient ? this.#readBesideStaleNode() : this.#read(this.#liveness.patienceMs);
      case 'startWriters':
        this.#client.startWriters(this.#writeTimeoutMs);
        return this.#nodes.mustTakeWrites && this.#write();
      case 'wait':
        return this.run.sleep(step.ms);
      case 'stop':
        return this.#stop(this.#nodes.named(step.nodes));
      case 'restart':
        await this.#nodes.stop(this.#nodes.named(step.nodes));
        return this.#nodes.start(this.#nodes.named(step.nodes));
      case 'replace':
        return Promise.all(this.#nodes.named([step.node]).map((node) => this.#replace(node)));
      case 'countCopies':
        return this.#countCopies();
      case 'compact':
        return this.#compact();
      default:
        return this.#nodes[step.do](this.#nodes.named(step.nodes));
    }
  }

  async #write(): Promise<void> {
    const id = await this.#liveness.write();
    if (id === undefined) return;
    for (const node of this.#nodes.that('stopped').filter((each) => !this.#probed.has(each))) {
      this.#probed.add(node);
      if (await this.#holds(node, id)) throw this.#stillAnswers(node, id);
    }
    const { outages } = this.#client.history;
    for (const [node, outage] of outages) this.#leftBehind.set(node, outage);
    if (outages.size > 0) this.run.saw(situations.writtenInOutage);
    if (this.#nodes.named(['leader']).some((node) => outages.has(node))) this.run.saw(situations.failedOver);
  }

  /** A system may lower its quorum when a write times out, or once it has noticed the fault. The first write shows one, the last the other. */
  async #writeWithoutQuorum(isPatient: boolean): Promise<void> {
    const watchMs = isPatient ? this.#writeTimeoutMs : 0;
    const writeAfter = async (delayMs: number): Promise<void> => {
      await this.run.sleep(delayMs);
      const ms = watchMs - delayMs + this.#liveness.patienceMs;
      const answer = await this.#client.write(ms, (id, given) => this.#onAnswer(id, given));
      if (answer === undefined) this.run.log('client', `write() ${this.run.problemWith('write') ?? 'gave no answer'}`);
      if (answer !== 'ok') this.run.saw(situations.unacknowledged);
    };
    const length = isPatient ? 1 + LATER_WRITES : 1;
    await Promise.all(Array.from({ length }, (_, nth) => writeAfter((watchMs * nth) / LATER_WRITES)));
  }

  /** A fault that the driver has failed to inject would look like a write without a quorum. */
  async #onAnswer(id: string, answer: Answer): Promise<void> {
    const { history } = this.#client;
    this.run.log('client', `write ${id}: ${answer}`);
    const expectDown = async (node: string): Promise<void> => {
      if ((await this.#holds(node, id)) && history.absentFor(id).includes(node)) throw this.#stillAnswers(node, id);
    };
    if (answer === 'ok') await Promise.all(history.absentFor(id).map(expectDown));
  }

  async #holds(node: string, id: string): Promise<boolean> {
    return (await this.#nodes.read(node, this.#liveness.patienceMs / 2))?.has(id) === true;
  }

  /** Clients that discover a cluster turn to another node unasked. Every copy would then look complete. */
  #stillAnswers(node: string, id: string): DriverError {
    const method = this.#client.history.outages.get(node) === 'frozen' ? 'freeze' : 'stop';
    const evidence = `${node} answers with ${id}, which was written while it was down`;
    return new DriverError(method, `had no effect, or the driver's readNode() asks another node: ${evidence}`);
  }

  /** Tries to read for `ms`. The first try is watched for `firstMs`. */
  async #read(ms: number, firstMs = ms): Promise<void> {
    const endMs = performance.now() + ms;
    let tries = 0;
    const allowedMs = (): number => Math.max(tries++ === 0 ? firstMs : 1, endMs - performance.now());
    const answers = async () => (await this.#client.read(allowedMs())) !== undefined;
    this.run.log('client', (await this.run.until(answers, ms)) ? 'read: answered' : 'read: no answer');
  }

  async #readBesideStaleNode(): Promise<void> {
    const [node] = this.#nodes.that('running', [...this.#leftBehind.keys()]);
    if (node !== undefined && (await this.#isStale(node))) {
      // A client may turn to the stale node only once it has given up on the others.
      await this.#read(4 * this.#liveness.patienceMs, this.#writeTimeoutMs);
      this.run.saw(situations.staleNode);
    } else await this.#read(this.#liveness.patienceMs);
  }

  /** A node that gives no answer after a start may still be starting. One that was only frozen refuses stale reads. */
  async #isStale(node: string): Promise<boolean> {
    const ms = this.driver.freeze ? Math.max(this.run.settleMs / 8, 2 * this.#liveness.patienceMs) : this.run.settleMs;
    const endMs = performance.now() + ms;
    let missing: readonly string[] | undefined;
    await this.run.until(async () => {
      const ids = await this.#nodes.read(node, Math.max(1, endMs - performance.now()));
      missing = ids && this.#client.history.missingIn(ids);
      return ids !== undefined;
    }, ms);
    this.run.log(node, missing === undefined ? 'does not answer' : `lacks ${someOf(missing) || 'nothing'}`);
    return missing === undefined ? this.#leftBehind.get(node) === 'frozen' : missing.length > 0;
  }

  async #stop(nodes: readonly string[]): Promise<void> {
    const [node] = nodes;
    const isFollower = nodes.length === 1 && node !== undefined && !this.#nodes.named(['leader']).includes(node);
    if (this.run.step === 0 && isFollower && this.driver.fullCopies && this.run.isChecked('CL-1'))
      this.#shortOutage = { node, fullCopies: await this.#nodes.fullCopies(node) };
    await this.#nodes.stop(nodes);
    if (this.#nodes.that('stopped').length === this.driver.nodes.length) this.run.saw(situations.crashedAfterWrite);
  }

  /** The system's own compaction may fall into any outage, so a full copy must recur like a missed deadline. */
  async #checkShortOutage(): Promise<void> {
    if (this.#shortOutage === undefined) return;
    const { node, fullCopies } = this.#shortOutage;
    const isFull = (await this.#nodes.fullCopies(node)) > fullCopies;
    this.run.log(node, isFull ? 'caught up by a full copy' : 'caught up incrementally');
    this.run.checked('CL-1');
    this.run.saw(situations.copiesCounted);
    const message = `${node} kept its disk through a short outage, but received a full copy`;
    if (isFull) this.run.fail({ property: 'CL-1', kind: 'needless full copy', message, isLate: true });
  }

  /** No design survives the loss of a disk beside any other fault, so the cluster is healthy before and after. */
  async #replace(node: string): Promise<void> {
    if (!this.run.isChecked('SC-11')) return;
    await this.#nodes.endFaults();
    await this.#liveness.write();
    if (!(await this.#liveness.caughtUp()) || node === (await this.#nodes.leader())) return;
    await this.#nodes.stop([node]);
    await this.#nodes.replace(node);
    await this.#liveness.write();
    if (await this.#liveness.caughtUp('SC-11')) this.run.saw(situations.refilled);
  }

  /** A follower may hide the latest write until it hears that it is committed, which the next write tells it. */
  async #countCopies(): Promise<void> {
    const id = this.#client.acknowledged.at(-2);
    if (this.#nodes.that('stopped', this.#nodes.named(['leader'])).length > 0) this.run.saw(situations.leaderCrashed);
    if (id !== undefined) await this.#liveness.onQuorum(id);
  }

  async #compact(): Promise<void> {
    const stopped = this.#nodes.that('stopped');
    if (!this.#nodes.mustTakeWrites || stopped.length > 1 || this.#nodes.that('frozen').length > 0) return;
    await this.#write();
    await this.run.retry('compact', () => this.driver.compact?.());
    this.run.log('client', 'had the old log discarded');
    if (stopped.length > 0) this.run.saw(situations.compacted);
  }
}
