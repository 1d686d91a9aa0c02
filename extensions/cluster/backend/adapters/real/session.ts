import { setTimeout as sleep } from 'node:timers/promises';
import {
  type BackendTask,
  backendNumbers,
  type Clone,
  diskKinds,
  type Kill,
  type Place,
  placeName,
  type SlowWrite,
  type TableKind,
  type Write,
} from '../../model/operations.ts';
import { changesOf } from '../../model/rows.ts';
import type { Answer, Files, Reported, Request } from '../../model/steps.ts';
import { placeOf, reportedOf, tabletIdAt, writtenTo } from '../answers.ts';
import type { TabletSession } from '../session.ts';
import type { Barrier } from './barrier.ts';
import { within } from './calls.ts';
import { PATIENCE_MS } from './node.ts';
import { HELD_MS, type Nodes } from './nodes.ts';
import { query } from './query.ts';
import type { TabletSpec } from './schema.ts';
import { taskFor } from './tasks.ts';
import { finish, type Load, open, write } from './write.ts';

/** Sends the tasks that a session wants killed. */
export type Launcher = () => readonly Promise<unknown>[];

/** The ids of a session's transactions begin at this multiple of its tablet's. */
const MOST_LOADS = 10_000;

/** One tablet on real backends. */
export class RealSession implements TabletSession {
  readonly #nodes: Nodes;
  readonly #barrier: Barrier<Launcher>;
  readonly #table: TableKind;
  readonly #id: number;
  /** What lets each held clone go on, by its replica. */
  readonly #held = new Map<string, () => Promise<Answer>>();
  #queries = 0n;
  #changedMs = 0;

  constructor(nodes: Nodes, barrier: Barrier<Launcher>, { keys, change }: TableKind, tabletId: number) {
    this.#nodes = nodes;
    this.#barrier = barrier;
    this.#table = { keys, change };
    this.#id = tabletId;
  }

  async send(requests: readonly Request[], gapMs = 0): Promise<readonly Answer[]> {
    await this.#prepare(requests);
    return Promise.all(
      requests.map((each, nth) =>
        nth * gapMs > 0 ? sleep(nth * gapMs).then(() => this.#send(each)) : this.#send(each),
      ),
    );
  }

  async report(on: number): Promise<readonly Reported[]> {
    const { tablets, reportVersion } = await this.#nodes.at(on).report();
    return tablets
      .filter(({ tabletId }) => this.#ids.includes(tabletId))
      .map((info) => reportedOf(on, info, reportVersion));
  }

  async kill(kill: Kill, during: readonly Request[]): Promise<readonly Answer[]> {
    await this.#prepare(during);
    let answers: readonly Promise<Answer>[] = [];
    const launch: Launcher = () => {
      answers = during.map((each) => this.#send(each));
      return answers;
    };
    await this.#barrier.arrive(launch, (all) => this.#nodes.kill(kill, () => all.flatMap((each) => each())));
    // Nothing tells a write that its backend is gone.
    return Promise.all(answers.map((each) => within(0, each, { status: 'killed' })));
  }

  sweep(): Promise<void> {
    return this.#barrier.arrive(
      () => [],
      () => this.#nodes.sweep(),
    );
  }

  async files(): Promise<readonly Files[]> {
    const asking = backendNumbers.map(async (on) => {
      const disks = await this.#nodes.supervisor.order('countFiles', {
        host: this.#nodes.at(on).host,
        tabletIds: this.#ids,
      });
      return diskKinds.flatMap((disk, nth) =>
        (disks[nth] ?? []).map(({ tabletId, ...counts }) => ({ ...placeOf(on, tabletId), disk, ...counts })),
      );
    });
    return (await Promise.all(asking)).flat();
  }

  async close(): Promise<void> {
    await within(PATIENCE_MS, Promise.all([...this.#held.values()].map((resume) => resume())), []);
    const places = backendNumbers.flatMap((on) => this.#ids.map((id) => placeOf(on, id)));
    await this.send(places.map((place) => ({ do: 'drop', force: true, ...place })));
    this.#barrier.leave();
  }

  get #ids(): readonly number[] {
    return [this.#id, this.#id + 1];
  }

  #tablet({ shadow }: Pick<Place, 'shadow'>): TabletSpec {
    return { ...this.#table, shadow, tabletId: tabletIdAt(this.#id, { shadow }), partitionId: this.#id };
  }

  /** A migration fails in the second in which the newest rowset was made (storage/tablet_manager.cpp, _add_tablet_unlocked). */
  async #prepare(requests: readonly Request[]): Promise<void> {
    const leftMs = this.#changedMs + HELD_MS - Date.now();
    if (leftMs > 0 && requests.some((each) => each.do === 'migrate')) await sleep(leftMs);
  }

  async #send(request: Request): Promise<Answer> {
    const answer = await within(PATIENCE_MS, this.#answer(request), { status: 'silent' });
    if (request.do !== 'read') this.#changedMs = Date.now();
    return answer;
  }

  async #answer(request: Request): Promise<Answer> {
    switch (request.do) {
      case 'write':
        return writtenTo(request, (tablet) => write(this.#loadOf(request, tablet)));
      case 'open':
      case 'close':
        return this.#writeSlowly(request);
      case 'read': {
        const { call, leader: coordinator } = this.#nodes.at(request.on);
        const id = { hi: BigInt(this.#id), lo: ++this.#queries };
        return query(call, { id, coordinator, tablet: this.#tablet(request), version: request.version ?? 1 });
      }
      case 'resume':
        return this.#held.get(placeName(request))?.() ?? { status: 'killed' };
      case 'clone':
        return this.#clone(request);
      default:
        return this.#carryOut(request);
    }
  }

  #carryOut(task: BackendTask & Request): Promise<Answer> {
    const node = this.#nodes.at(task.on);
    const place: Place = task.do === 'alter' ? { ...task, shadow: true } : task;
    return node.carryOut(
      taskFor(task, this.#tablet(place), {
        transactionId: (load) => this.#id * MOST_LOADS + load,
        pathHash: (disk) => node.pathHashes.get(disk) ?? 0n,
        source: (from) => this.#nodes.at(from).asSource,
      }),
    );
  }

  #loadOf(request: Write, tablet: Pick<Place, 'shadow'>): Load {
    return {
      transactionId: this.#id * MOST_LOADS + request.load,
      tablet: this.#tablet(tablet),
      changes: changesOf(this.#table, request),
      receivers: request.to.map((on) => this.#nodes.at(on)),
      hasPrimary: request.direct !== true,
    };
  }

  async #writeSlowly(request: SlowWrite & { readonly write: Write }): Promise<Answer> {
    const [load, node] = [this.#loadOf({ ...request.write, direct: true }, {}), this.#nodes.at(request.on)];
    if (request.do === 'close') return writtenTo(request, () => finish(load, node, true));
    return { status: (await open(load, node)) ? 'ok' : 'failed' };
  }

  /** Resolves when the clone has ended, or is held. */
  #clone(request: Clone & Request): Promise<Answer> {
    const { admissions } = this.#nodes.at(request.from).http;
    const key = `${this.#nodes.at(request.on).host} ${tabletIdAt(this.#id, request)}`;
    let files: number | undefined;
    let resume = (): void => {};
    const resumed = new Promise<boolean>((resolve) => {
      resume = () => resolve(true);
    });
    const ended = this.#carryOut(request).finally(() => admissions.delete(key));
    this.#held.set(placeName(request), () => {
      resume();
      return ended;
    });
    return new Promise((resolve, reject) => {
      admissions.set(key, async (count) => {
        files ??= count;
        if (request.download !== 'held') return request.download !== 'fails';
        resolve({ status: 'held', files });
        return resumed;
      });
      ended.then((answer) => resolve({ ...answer, files }), reject);
    });
  }
}
