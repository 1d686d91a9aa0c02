import {
  type BackendTask,
  type Clone,
  isAt,
  type Operation,
  type Place,
  placeName,
  type SlowWrite,
  type TableKind,
  type Write,
} from '../model/operations.ts';
import type { Exchange, Reported, Request, Seen } from '../model/steps.ts';

/** An operation that is one request. */
export type Single = BackendTask | Write | SlowWrite | Extract<Operation, { do: 'resume' | 'read' }>;

/** What a frontend knows of a tablet. It completes requests, and holds back those that no frontend sends. */
export class Catalog {
  replicas: readonly Seen[] = [];
  readonly #table: TableKind;
  /** A committed load has its version. */
  readonly #loads = new Map<number, 'open' | 'written' | 'aborted' | number>();
  readonly #lastVersions = new Map<string, number>();
  /** The backends whose shadow is filled. */
  readonly #filled = new Set<number>();
  /** Those whose shadow may be filled although no task has succeeded: 4.1 keeps a clone that is too old, and a killed task may have ended. */
  readonly #maybeFilled = new Set<number>();
  #held: readonly (Clone & Request)[] = [];
  /** The loads that may still get a slow replica. */
  readonly #writes = new Map<number, Write>();
  /** The load whose writer is open, by its backend. */
  readonly #open = new Map<number, Write>();
  #committed = 1;
  #hasShadow = false;

  constructor(table: TableKind) {
    this.#table = table;
  }

  /** Whether a frontend would query the replica, or clone from it. */
  isReady({ on, shadow }: Place): boolean {
    return shadow !== true || this.#filled.has(on);
  }

  /** The request for an operation; undefined if none is sent now. */
  requestFor(operation: Single): Request | undefined {
    // An open writer holds a dropped tablet, and outlives an abort, until its coordinator cancels it.
    if ((operation.do === 'drop' || operation.do === 'abort') && this.#open.has(operation.on)) return undefined;
    switch (operation.do) {
      case 'open':
      case 'close':
        return this.#slow(operation);
      case 'write':
        return this.#write(operation);
      case 'publish':
        return this.#publish(operation);
      case 'abort':
        return this.#abort(operation);
      case 'clone':
        return this.#clone(operation);
      case 'read':
        return this.#read(operation, operation.behind ?? 0);
      case 'resume': {
        const version = this.#heldAt(operation)?.version;
        return version === undefined ? undefined : { ...operation, version };
      }
      case 'alter':
        return this.#alter(operation);
      case 'create':
        return this.#create(operation);
      case 'migrate':
        return operation.asClone && this.#heldAt(operation) ? undefined : operation;
      case 'compact':
        return this.isReady(operation) ? operation : undefined;
      default:
        return operation;
    }
  }

  /** Takes in an answer. */
  note({ request, answer: { status } }: Exchange): void {
    if (request.do === 'clone' && status === 'held') this.#held = [...this.#held, request];
    if (request.do === 'resume') this.#held = this.#held.filter((each) => !isAt(each, request));
    if (request.do === 'close') this.#open.delete(request.on);
    const isCloned = (request.do === 'clone' || request.do === 'resume') && request.shadow;
    if (isCloned || (request.do === 'alter' && status === 'killed')) this.#maybeFilled.add(request.on);
    if (status !== 'ok') return;
    if (request.do === 'open') this.#open.set(request.on, request.write);
    if (request.do === 'write' && this.#loads.get(request.load) === 'open') this.#loads.set(request.load, 'written');
    if (request.do === 'alter' || isCloned) this.#filled.add(request.on);
  }

  /** Takes in the report of a backend. */
  noteReport(on: number, replicas: readonly Seen[]): void {
    const all = [...this.replicas.filter((each) => each.on !== on), ...replicas];
    this.replicas = all.sort((one, other) => one.on - other.on || (one.shadow ? 1 : -1));
    for (const each of replicas) this.#lastVersions.set(placeName(each), each.version);
    if (replicas.some(({ shadow }) => shadow)) return;
    this.#filled.delete(on);
    this.#maybeFilled.delete(on);
  }

  /** A backend was killed, with its tasks. */
  noteKill(on: number): void {
    this.#open.delete(on);
    this.#held = this.#held.filter((each) => each.on !== on);
  }

  /** After a power loss, a shadow without the version of a load may be waiting for its schema change again. */
  notePowerLoss(reported: readonly Reported[]): void {
    for (const { on } of reported.filter(({ shadow, version }) => shadow && version <= 1)) {
      this.#filled.delete(on);
      this.#maybeFilled.add(on);
    }
  }

  /** Files cannot be linked across disks, and a frontend does not balance a table that is being altered. */
  #alter(operation: BackendTask): Request | undefined {
    const disks = new Set(this.replicas.filter(({ on }) => on === operation.on).map(({ disk }) => disk));
    const isApart = disks.size > 1 && !this.#filled.has(operation.on) && this.#table.change === 'link';
    return this.#hasShadow && !isApart ? { ...operation, version: this.#committed } : undefined;
  }

  #create(operation: BackendTask & Place): Request | undefined {
    if (this.#heldAt(operation)) return undefined;
    this.#hasShadow ||= operation.shadow === true;
    return operation;
  }

  #write(operation: Write): Request | undefined {
    if (this.#loads.has(operation.load)) return undefined;
    this.#loads.set(operation.load, 'open');
    this.#writes.set(operation.load, operation);
    return { ...operation, ...(this.#hasShadow && { withShadow: true }) };
  }

  #slow(operation: SlowWrite): Request | undefined {
    const { on, load } = operation;
    const open = this.#open.get(on);
    if (operation.do === 'close') return open?.load === load ? { ...operation, write: open } : undefined;
    const write = this.#writes.get(load);
    if (open || write === undefined || write.to.includes(on) || this.#loads.get(load) !== 'written') return undefined;
    this.#writes.delete(load);
    return { ...operation, write };
  }

  #publish(operation: BackendTask & { readonly load: number }): Request | undefined {
    if (this.#loads.get(operation.load) === 'written') this.#loads.set(operation.load, ++this.#committed);
    const version = this.#loads.get(operation.load);
    if (typeof version !== 'number') return undefined;
    // With primary keys a synchronous publication beyond a gap is not answered until the gap is filled.
    const mayWait = this.replicas
      .filter((each) => each.on === operation.on && (this.isReady(each) || this.#maybeFilled.has(each.on)))
      .some((each) => each.hasGap || each.version < version - 1);
    return { ...operation, version, ...((this.#table.keys === 'duplicate' || !mayWait) && { isSynchronous: true }) };
  }

  #abort(operation: BackendTask & { readonly load: number }): Request | undefined {
    if (typeof this.#loads.get(operation.load) !== 'string') return undefined;
    this.#loads.set(operation.load, 'aborted');
    return operation;
  }

  #clone(operation: Clone): Request | undefined {
    const { on, from, shadow, behind = 0 } = operation;
    const isUnfilled = !this.isReady(operation) && this.replicas.some((each) => isAt(each, operation));
    if (on === from || isUnfilled || !this.isReady({ on: from, shadow }) || this.#heldAt(operation)) return undefined;
    return { ...operation, version: Math.max(1, this.#committed - behind) };
  }

  #read(operation: Request & Place, behind: number): Request | undefined {
    const version = (this.#lastVersions.get(placeName(operation)) ?? 0) - behind;
    return version >= 1 && this.isReady(operation) ? { ...operation, version } : undefined;
  }

  #heldAt(place: Place): Request | undefined {
    return this.#held.find((each) => isAt(each, place));
  }
}
