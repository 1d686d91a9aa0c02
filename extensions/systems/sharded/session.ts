import { countOf } from '../../../model/util/lists.ts';
import { words } from '../../../model/util/schema.ts';
import { answerOf } from '../answers.ts';
import { Client } from '../client.ts';
import type { Session } from '../kind.ts';
import { DriverError, type Run } from '../run.ts';
import { rebuildsElsewhere, situations } from './bugs.ts';
import { slotUses } from './copies.ts';
import type { Sharded } from './driver.ts';
import { Observer } from './observer.ts';
import { Recovery } from './recovery.ts';
import type { ShardStep } from './steps.ts';

/** Enough for a batch to reach the shards of every node. */
const WRITES_PER_NODE = 6;

const asNode = answerOf('addNode', words);

/** Plays scenarios on a sharded store. No fault takes the last complete replica of a shard, so no loss is excused. */
export class ShardSession implements Session<ShardStep> {
  readonly #observer: Observer;
  readonly #client: Client;
  #recovery: Recovery;
  /** How many replicas the stopped node had, if its disk is lost. */
  #lostReplicas: number | undefined;
  #isForgotten = false;
  #isThrottled = false;

  constructor(
    private readonly driver: Sharded,
    private readonly run: Run,
  ) {
    this.#observer = new Observer(driver, run);
    this.#client = new Client(driver, run);
    this.#recovery = this.#newRecovery();
  }

  apply(step: ShardStep): Promise<void> {
    switch (step.do) {
      case 'crash':
      case 'lose':
        return this.#stop(this.#observer.nodes[step.node - 1], step.do === 'lose');
      case 'interrupt':
        return this.#stop(this.#observer.steady.find(({ to }) => this.#observer.placement.canSpare(to))?.to, false);
      case 'write':
        return this.#write();
      case 'start':
        return this.#start();
      case 'addNode':
        return this.#addNode();
      case 'throttle':
        return this.#throttle(true);
      case 'watch':
        return this.#watch();
      case 'settle':
        return this.#settle();
    }
  }

  async heal(): Promise<void> {
    await this.#throttle(false);
    await this.#start();
    const refused = {
      property: 'SC-24',
      kind: 'no write succeeds',
      message: 'no write succeeds although all nodes are up',
    };
    await this.run.eventually(refused, async () => (await this.#client.write()) === 'ok');
    await this.#write();
    await this.#settle();
  }

  #newRecovery(): Recovery {
    return new Recovery(this.driver, this.run, this.#observer, this.#client);
  }

  /** Only a whole batch shows that a stopped node has missed writes: the refused ones may be just those for its shards. */
  async #write(): Promise<void> {
    const { outage } = this.#recovery;
    const patienceMs = this.run.settleMs / 4;
    let isWhole = await this.#writeBatch(patienceMs);
    if (outage && this.#observer.down !== undefined) {
      // The failover may still be under way.
      for (let pauseMs = patienceMs / 8; !isWhole && pauseMs <= 2 * patienceMs; pauseMs *= 2)
        isWhole = await this.run.sleep(pauseMs).then(() => this.#writeBatch(patienceMs));
      outage.hasMissedWrites ||= isWhole;
    }
    await this.#client.read(patienceMs);
  }

  async #writeBatch(patienceMs: number): Promise<boolean> {
    const length = WRITES_PER_NODE * this.#observer.nodes.length;
    const answers = await Promise.all(Array.from({ length }, () => this.#client.write(patienceMs)));
    const acknowledged = countOf(answers, (answer) => answer === 'ok');
    this.run.log('client', `${acknowledged} of ${length} writes are acknowledged`);
    return acknowledged === length;
  }

  async #stop(node: string | undefined, losesDisk: boolean): Promise<void> {
    const [{ driver, run }, observer] = [this, this.#observer];
    if (node === undefined || observer.down !== undefined || !(await observer.until(() => true))) return;
    if (!observer.placement.canSpare(node))
      return run.log(node, 'stays up: it has the only complete replica of a shard');
    this.#recovery.noteStop(node, losesDisk);
    this.#lostReplicas = losesDisk ? observer.placement.shardsOn(node).length : undefined;
    await run.call('stop', () => driver.stop(node));
    observer.down = node;
    run.log(node, losesDisk ? 'loses its disk' : 'crashes', 'begins');
    // Until the system has noticed, its placement would pass for that of a node that has recovered.
    if (!(await observer.until(() => !observer.listsStoppedNode)))
      throw new DriverError('placement', `did not show that ${node} is down`);
  }

  /** Not before a step waits for the rebuild: a node that is replaced at once then gets the repairs itself. */
  async #forgetLostNode(): Promise<void> {
    const node = this.#observer.down;
    if (node === undefined || this.#lostReplicas === undefined || this.#isForgotten) return;
    await this.run.retry('forget', () => this.driver.forget?.(node));
    this.#isForgotten = true;
  }

  async #start(): Promise<void> {
    const [{ driver, run }, observer, { outage }] = [this, this.#observer, this.#recovery];
    const node = observer.down;
    if (node === undefined) return;
    await observer.poll();
    if (outage) outage.shards = outage.shards.filter((shard) => observer.placement.degraded.includes(shard));
    const method = this.#lostReplicas === undefined ? 'start' : 'replace';
    if (method === 'replace') this.#recovery.emptyNode = node;
    run.log(node, method === 'replace' ? 'starts with an empty disk' : 'starts', 'ends');
    await run.call(method, () => driver[method]?.(node));
    observer.down = undefined;
    this.#isForgotten = false;
  }

  async #addNode(): Promise<void> {
    const node = asNode(await this.run.call('addNode', () => this.driver.addNode?.()));
    this.#observer.nodes.push(node);
    this.#recovery.emptyNode = node;
    this.run.log(node, 'joins with an empty disk');
  }

  async #throttle(on: boolean): Promise<void> {
    if (this.#isThrottled === on || this.driver.throttle === undefined) return;
    await this.run.retry('throttle', () => this.driver.throttle?.(on));
    this.#isThrottled = on;
  }

  async #watch(): Promise<void> {
    const observer = this.#observer;
    // A long outage under writers may rightly cost a full copy.
    if (this.#recovery.outage || this.driver.copies === undefined) return this.#write();
    await this.#forgetLostNode();
    await this.#awaitCopies();
    const copiesBefore = observer.ended.length;
    this.#client.startWriters(this.run.settleMs);
    await observer.until(() => false, 2 * observer.overlapMs);
    this.#client.stopWriters();
    await observer.until(() => observer.steady.length === observer.running.length, 2 * observer.overlapMs);
    this.#recovery.watched = { uses: slotUses(observer.steady, this.driver.limits), copiesBefore };
  }

  async #awaitCopies(): Promise<void> {
    const [observer, { emptyNode }] = [this.#observer, this.#recovery];
    await observer.until(() => observer.running.length > 0 || !this.#areCopiesDue());
    if (emptyNode === undefined || observer.down !== undefined) return;
    // The empty node may not have joined yet. The wait is brief, since other copies may hold the slots of its sources.
    const isFilling = (): boolean => observer.running.some(({ to }) => to === emptyNode);
    await observer.until(() => isFilling() || observer.running.length === 0, this.run.settleMs / 6);
  }

  #areCopiesDue(): boolean {
    const { down, placement } = this.#observer;
    if (down !== undefined) return this.#mustRebuild() && placement.degraded.length > 0;
    return placement.degraded.length > 0 || (placement.isUneven && this.driver.notPromised?.['LB-10'] === undefined);
  }

  #mustRebuild(): boolean {
    return this.#lostReplicas !== undefined && rebuildsElsewhere(this.driver, this.#observer.nodes.length);
  }

  async #settle(): Promise<void> {
    await this.#throttle(false);
    if (this.#observer.down === undefined) {
      await this.#recovery.awaitHealth();
      this.#recovery = this.#newRecovery();
    } else if (this.#mustRebuild()) {
      await this.#forgetLostNode();
      await this.#recovery.awaitRebuild();
      if (this.#lostReplicas !== 0) this.run.saw(situations.rebuilt);
    }
  }
}
