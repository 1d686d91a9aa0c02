import type { TabletView } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { pairKey } from '../../../model/util/pairKey.ts';
import type { ReplicaStatusRow } from '../../../model/views/replication.ts';
import { Cluster, Faults, type Step, Tablets } from '../../../properties/questions/index.ts';

/** What a run tells of the data behind the replicas. */
export class Copies {
  /** The rows that a replica gave when it was read by itself, by tablet and backend; undefined if it was refused. */
  readonly #read = new Map<string, readonly string[] | undefined>();
  /** The replicas that a fault or a forced statement has destroyed. */
  readonly #hit = new Set<string>();
  /** For each tablet, its replicas when it last had all of them whole. */
  readonly #whole = new Map<string, readonly string[]>();
  readonly #firstVersions = new Map<string, number>();

  /** @param isQuestion whether the step examines the cluster after its recovery. */
  enter({ command, issued = command, outcome, before, after }: Step, isQuestion: boolean): void {
    const loads = outcome.kind === 'answered' ? outcome.contents.flatMap((content) => content.loads) : undefined;
    if (isQuestion && command.do === 'readReplica')
      this.#read.set(pairKey(Cluster.placeOf(command), command.backend), loads);
    if (isQuestion) return;
    for (const tablet of outcome.kind === 'done' ? Cluster.allTablets(before) : [])
      for (const { ReplicaId, BackendId } of tablet.replicas)
        if (hits(issued, tablet, Cluster.backendName(before, BackendId))) this.#hit.add(ReplicaId);
    for (const tablet of Cluster.allTablets(after)) this.#note(tablet);
  }

  /** How many committed loads the visible version of a tablet stands for. */
  loadsShownBy({ tabletId, visibleVersion }: TabletView): number {
    return visibleVersion - (this.#firstVersions.get(tabletId) ?? visibleVersion);
  }

  /** Whether a replica was asked for its rows, and has not given all of these. */
  fails({ before }: Step, tablet: TabletView, { BackendId }: ReplicaStatusRow, loads: readonly string[]): boolean {
    const key = pairKey(Cluster.placeOf(tablet), Cluster.backendName(before, BackendId));
    return this.#read.has(key) && loads.some((load) => !this.#read.get(key)?.includes(load));
  }

  /**
   * Whether a replica may have the rows of a load. A refusal to read it proves nothing: then its backend is asked, where the kit plays
   * that, or else the catalog is taken at its word.
   */
  mayHold({ before, ledger }: Step, tablet: TabletView, row: ReplicaStatusRow, load: string): boolean {
    const backend = Cluster.backendName(before, row.BackendId);
    const read = this.#read.get(pairKey(Cluster.placeOf(tablet), backend));
    if (read !== undefined) return read.includes(load);
    if (Cluster.backendWithId(before, row.BackendId) === undefined) return false;
    if (Faults.mayBeLost(ledger, tablet, backend)) return false;
    const held = ledger.residue?.copies;
    const version = held === undefined ? row.Version : (held.get(pairKey(tablet.tabletId, row.BackendId)) ?? 0);
    const loads = ledger.committed.get(Cluster.partitionKey(tablet.table, tablet.partition)) ?? [];
    return this.loadsShownBy({ ...tablet, visibleVersion: version }) > loads.indexOf(load);
  }

  /** Whether the scenario has destroyed every replica that the tablet had when it was last whole, so that nothing could have saved it. */
  wereAllHit({ tabletId }: TabletView): boolean {
    return this.#whole.get(tabletId)?.every((id) => this.#hit.has(id)) === true;
  }

  #note(tablet: TabletView): void {
    const { tabletId, visibleVersion, replicationNum } = tablet;
    if (!this.#firstVersions.has(tabletId)) this.#firstVersions.set(tabletId, visibleVersion);
    const ids = Tablets.completeRows(tablet).flatMap(({ Status, ReplicaId }) => (Status === 'OK' ? [ReplicaId] : []));
    if (ids.length >= replicationNum && !ids.some((id) => this.#hit.has(id))) this.#whole.set(tabletId, ids);
  }
}

function hits(command: Command, tablet: TabletView, backend: string): boolean {
  switch (command.do) {
    case 'dropBackend':
    case 'failDisk':
      return command.backend === backend;
    case 'loseReplica':
    case 'loseVersion':
    case 'setReplicaStatus': {
      const isMended = 'status' in command && command.status.toLowerCase() === 'ok';
      return !isMended && command.backend === backend && Cluster.placeOf(command) === Cluster.placeOf(tablet);
    }
    default:
      return false;
  }
}
