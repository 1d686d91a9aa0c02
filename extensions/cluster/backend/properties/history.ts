import { diskFaultOf, isAt, type Place, placeName, type TableKind } from '../model/operations.ts';
import { changesOf, type RowChange, rowsAfter } from '../model/rows.ts';
import type { Exchange, Request, Seen, Step } from '../model/steps.ts';

/** The tasks that give a replica its versions, the most drastic first. */
export const taskNames = {
  migrate: 'migration',
  alter: 'schema change',
  clone: 'clone',
  resume: 'clone',
  create: 'creation',
} as const;

/** What the answers of a backend have shown about one replica. */
export interface ReplicaHistory {
  /** The loads whose rows it has acknowledged. */
  readonly stored: Set<number>;
  /** The loads that it may have rows of, and that are not known to be published or aborted there. */
  readonly open: Set<number>;
  /** The versions that it has stored and published. */
  readonly published: Set<number>;
  /** Those of them after which nothing but loads has happened to it. */
  readonly fresh: Set<number>;
  isBeingCloned: boolean;
  /** The stored loads whose rows it was not sent itself: it got them from a primary replica, or there were none. */
  readonly passedOn: Set<number>;
  /** The loads that it had stored, and not published, when it lost power. */
  readonly exposed: Set<number>;
  /** The names of the tasks that it was sent since its last load, or since all disks were synced. */
  readonly tasksSinceLoad: Set<string>;
  /** The version that it had before them; 0 if it was not there. */
  loadedVersion: number;
}

/** What follows from the steps so far. The simulator has no part in it. */
export class TabletHistory {
  readonly table: TableKind;
  /** The step before the one that is judged. */
  last: Step | undefined;
  /** The backends that were killed. */
  readonly killed = new Set<number>();
  /** Those on which a power loss may have left the folder of a migration. */
  readonly littered = new Set<number>();
  readonly #loads = new Map<number, readonly RowChange[]>();
  /** The changes of each committed version. */
  readonly #versions = new Map<number, readonly RowChange[]>([[1, []]]);
  readonly #loadAt = new Map<number, number>();
  readonly #replicas = new Map<string, ReplicaHistory>();

  constructor(table: TableKind) {
    this.table = table;
  }

  /** The last committed version. */
  get committed(): number {
    return this.#versions.size;
  }

  /** The rows of a committed version. */
  rowsAt(version: number): readonly string[] {
    return rowsAfter(this.table, [...this.#versions.values()].slice(0, version).flat());
  }

  /** The load that has a version. */
  loadAt(version: number): number | undefined {
    return this.#loadAt.get(version);
  }

  /** A replica as it was last reported. */
  before(place: Place): Seen | undefined {
    return this.last?.replicas.find((each) => isAt(each, place));
  }

  /** What is known of a replica. */
  of(place: Place): ReplicaHistory {
    const known = this.#replicas.get(placeName(place)) ?? nothingKnown();
    this.#replicas.set(placeName(place), known);
    return known;
  }

  /** Takes in the loads of a step, and which tasks it has sent, before that is judged. */
  begin({ exchanges }: Step): void {
    for (const exchange of exchanges) this.#noteLoad(exchange);
    for (const { request } of exchanges) {
      const name = Object.entries(taskNames).find(([kind]) => kind === request.do)?.[1];
      if (name !== undefined && request.do !== 'write') this.of(placeChangedBy(request)).tasksSinceLoad.add(name);
    }
  }

  /** Takes in the rest. */
  end(step: Step): void {
    const { operation, exchanges, replicas } = step;
    for (const exchange of exchanges) this.#noteTask(exchange);
    for (const each of replicas) if (operation.do === 'sweep') this.of(each).fresh.clear();
    for (const place of operation.do === 'kill' ? bothOn(operation) : []) {
      this.killed.add(place.on);
      this.of(place).fresh.clear();
      this.of(place).isBeingCloned = false;
    }
    this.#noteSynced(step);
    this.last = step;
  }

  /** A replica that a power loss has taken owes nothing any more. */
  #noteSynced({ operation, replicas }: Step): void {
    for (const place of diskFaultOf(operation) === 'power' && operation.do === 'kill' ? bothOn(operation) : []) {
      if (this.of(place).tasksSinceLoad.has(taskNames.migrate)) this.littered.add(place.on);
      if (!replicas.some((each) => isAt(each, place))) this.#replicas.delete(placeName(place));
      const { stored, exposed, tasksSinceLoad } = this.of(place);
      for (const load of stored) exposed.add(load);
      tasksSinceLoad.clear();
    }
    for (const each of replicas) {
      const known = this.of(each);
      if (operation.do === 'sweep') known.tasksSinceLoad.clear();
      if (known.tasksSinceLoad.size === 0) known.loadedVersion = each.version;
    }
  }

  #noteLoad({ request, answer }: Exchange): void {
    if (request.do === 'write') {
      this.#loads.set(request.load, changesOf(this.table, request));
      const isSentRows = ({ on }: Place): boolean =>
        changesOf(this.table, request).length > 0 && (request.direct === true || on === request.to[0]);
      for (const place of answer.stored ?? []) {
        this.of(place).stored.add(request.load);
        if (!isSentRows(place)) this.of(place).passedOn.add(request.load);
      }
      for (const place of request.to.flatMap((on) => bothOn({ on }))) this.of(place).open.add(request.load);
    }
    if (request.do === 'open' || request.do === 'close') this.of(request).open.add(request.load);
    if (request.do === 'close' && answer.status === 'ok') this.of(request).stored.add(request.load);
    if (request.do === 'close' && changesOf(this.table, request.write).length === 0)
      this.of(request).passedOn.add(request.load);
    if (request.do === 'publish') this.#loadAt.set(request.version ?? 0, request.load);
    if (request.do === 'publish') this.#versions.set(request.version ?? 0, this.#loads.get(request.load) ?? []);
    if ((request.do === 'publish' || request.do === 'abort') && answer.status === 'ok') this.#noteEnd(request);
  }

  #noteEnd(request: Request & Place & { readonly load: number }): void {
    for (const place of bothOn(request)) {
      const { stored, open, published, fresh } = this.of(place);
      open.delete(request.load);
      if (!stored.delete(request.load) || request.version === undefined) continue;
      published.add(request.version);
      this.of(place).tasksSinceLoad.clear();
      const was = this.before(place);
      if (was?.hasGap === false && was.version < request.version) fresh.add(request.version);
    }
  }

  #noteTask({ request, answer }: Exchange): void {
    if ('load' in request || request.do === 'read') return;
    const known = this.of(placeChangedBy(request));
    known.fresh.clear();
    if (request.do === 'clone' || request.do === 'resume') known.isBeingCloned = answer.status === 'held';
    if (request.do !== 'drop') return;
    for (const each of [known.stored, known.published]) each.clear();
    known.loadedVersion = 0;
  }
}

function placeChangedBy(request: Request & Place): Place {
  return request.do === 'alter' ? { on: request.on, shadow: true } : request;
}

function nothingKnown(): ReplicaHistory {
  return {
    stored: new Set(),
    open: new Set(),
    published: new Set(),
    fresh: new Set(),
    isBeingCloned: false,
    passedOn: new Set(),
    exposed: new Set(),
    tasksSinceLoad: new Set(),
    loadedVersion: 0,
  };
}

/** The replicas of the tablet and of its shadow on a backend. */
export function bothOn({ on }: Place): readonly Place[] {
  return [{ on }, { on, shadow: true }];
}
