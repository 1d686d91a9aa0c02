import { isAt, type Place, placeName, type TableKind } from '../model/operations.ts';
import { changesOf, type RowChange, rowsAfter } from '../model/rows.ts';
import type { Exchange, Request, Seen, Step } from '../model/steps.ts';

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
}

/** What follows from the steps so far. The simulator has no part in it. */
export class TabletHistory {
  readonly table: TableKind;
  /** The step before the one that is judged. */
  last: Step | undefined;
  /** The backends that were killed. */
  readonly killed = new Set<number>();
  readonly #loads = new Map<number, readonly RowChange[]>();
  /** The changes of each committed version. */
  readonly #versions = new Map<number, readonly RowChange[]>([[1, []]]);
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

  /** Takes in the loads of a step, before that is judged. */
  begin({ exchanges }: Step): void {
    for (const exchange of exchanges) this.#noteLoad(exchange);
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
    this.last = step;
  }

  #noteLoad({ request, answer }: Exchange): void {
    if (request.do === 'write') {
      this.#loads.set(request.load, changesOf(this.table, request));
      for (const place of answer.stored ?? []) this.of(place).stored.add(request.load);
      for (const place of request.to.flatMap((on) => bothOn({ on }))) this.of(place).open.add(request.load);
    }
    if (request.do === 'open' || request.do === 'close') this.of(request).open.add(request.load);
    if (request.do === 'close' && answer.status === 'ok') this.of(request).stored.add(request.load);
    if (request.do === 'publish') this.#versions.set(request.version ?? 0, this.#loads.get(request.load) ?? []);
    if ((request.do === 'publish' || request.do === 'abort') && answer.status === 'ok') this.#noteEnd(request);
  }

  #noteEnd(request: Request & Place & { readonly load: number }): void {
    for (const place of bothOn(request)) {
      const { stored, open, published, fresh } = this.of(place);
      open.delete(request.load);
      if (!stored.delete(request.load) || request.version === undefined) continue;
      published.add(request.version);
      const was = this.before(place);
      if (was?.hasGap === false && was.version < request.version) fresh.add(request.version);
    }
  }

  #noteTask({ request, answer }: Exchange): void {
    if ('load' in request || request.do === 'read') return;
    const known = this.of(request.do === 'alter' ? { ...request, shadow: true } : request);
    known.fresh.clear();
    if (request.do === 'clone' || request.do === 'resume') known.isBeingCloned = answer.status === 'held';
    if (request.do === 'drop') for (const each of [known.stored, known.published]) each.clear();
  }
}

function nothingKnown(): ReplicaHistory {
  return { stored: new Set(), open: new Set(), published: new Set(), fresh: new Set(), isBeingCloned: false };
}

/** The replicas of the tablet and of its shadow on a backend. */
export function bothOn({ on }: Place): readonly Place[] {
  return [{ on }, { on, shadow: true }];
}
