import { replicaWith } from '../../../model/replication/change.ts';
import {
  backendById,
  copyOn,
  type Draft,
  pick,
  putReplica,
  tabletAt,
  withCopy,
} from '../../../model/replication/draft.ts';
import { homeOf } from '../../../model/replication/facts.ts';
import type { Effects } from '../../../model/replication/faultPoints/effects.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { Backend, Copy, Replica, State, Tablet } from '../../../model/replication/state.ts';
import { removeReplica } from '../../../model/replication/tasks.ts';
import { targetsOf } from '../../../model/writeQuorum/loads.ts';

/** What `drop_tablet` has left on a disk. */
interface Kept {
  readonly ordinal: number;
  readonly copy: Copy;
  /** When the process began that has dropped it. */
  readonly startedMs: number;
}

/** How a release fares with replicas whose data is gone. The model is kinder: it notices at once, and goes around them meanwhile. */
export class Losses {
  /** The rules by which the model leaves all that to this. */
  readonly rules: Rules & Effects<Draft>;
  readonly #notices: Rules['noticesLoss'];
  /** Ids of the replicas that one report has lacked. */
  readonly #missed = new Set<number>();
  /** By the id of the replica. */
  readonly #kept = new Map<number, Kept>();

  constructor(rules: Rules & Effects<Draft>) {
    this.#notices = rules.noticesLoss;
    this.rules = {
      ...rules,
      noticesLoss: () => false,
      refusalOfWrite: (draft, tablet, ...counts) =>
        refusalOfPrimary(draft, tablet) ?? rules.refusalOfWrite?.(draft, tablet, ...counts),
    };
  }

  /** A backend reports. A replica goes with the second report that lacks it; the only one is marked bad (leader/ReportHandler.java). */
  report(draft: Draft, backend: Backend): void {
    for (const { ordinal, backendId } of draft.state.lost) {
      const tablet = backendId === backend.id ? tabletAt(draft, ordinal) : undefined;
      const replica = tablet?.replicas.find((each) => each.backendId === backendId && each.state !== 'CLONE');
      if (tablet === undefined || replica === undefined || copyOn(tablet, backendId) !== undefined) continue;
      if (this.#notices(backend, tablet)) this.#miss(draft, tablet, replica);
    }
  }

  #miss(draft: Draft, tablet: Tablet, replica: Replica): void {
    if (tablet.replicas.length === 1) {
      if (!replica.bad) putReplica(draft, tablet, replicaWith(replica, { bad: true }));
    } else if (this.#missed.delete(replica.id)) removeReplica(draft, tablet, replica.id);
    else this.#missed.add(replica.id);
  }

  /** A script has dropped the copy that the tablet had on that backend. Its files stay (script/script.cpp). */
  keepFiles(tablet: Tablet, { id, startedMs }: Backend): void {
    const [replica, copy] = [tablet.replicas.find(({ backendId }) => backendId === id), copyOn(tablet, id)];
    if (replica !== undefined && copy !== undefined)
      this.#kept.set(replica.id, { ordinal: tablet.ordinal, copy, startedMs });
  }

  /** Backends that were started anew find those files. That counts where the frontend still has the replica. */
  findFiles(draft: Draft): void {
    for (const [id, { ordinal, copy, startedMs }] of this.#kept) {
      if (backendById(draft.state, copy.backendId)?.startedMs === startedMs) continue;
      this.#kept.delete(id);
      const tablet = tabletAt(draft, ordinal);
      const replica = tablet?.replicas.find((each) => each.id === id);
      if (tablet === undefined || replica === undefined || copyOn(tablet, copy.backendId) !== undefined) continue;
      if (!isOnline(draft.state, replica)) continue;
      putReplica(draft, withCopy(tablet, copy), replicaWith(replica, { bad: replica.setBadForce }));
    }
  }
}

/**
 * Why a query of these tablets fails: it has picked a replica that is lost, and tries no other (exec/olap_scan_node.cpp,
 * qe/ExecuteExceptionHandler.java).
 */
export function refusalOfScan(draft: Draft, tablets: readonly Tablet[]): string | undefined {
  const { state, rules } = draft;
  const failed = tablets.find((tablet) => {
    const version = homeOf(state, tablet)?.partition.visibleVersion ?? 0;
    const isReadable = (replica: Replica): boolean =>
      rules.isReadable(replica, backendById(state, replica.backendId)?.alive === true, version);
    return picksLost(draft, tablet, tablet.replicas.filter(isReadable));
  });
  return failed === undefined ? undefined : `failed to get tablet. tablet_id=${failed.id}`;
}

/** A load fails with its primary replica, whatever the write quorum (runtime/local_tablets_channel.cpp). */
function refusalOfPrimary(draft: Draft, tablet: Tablet): string | undefined {
  return picksLost(draft, tablet, targetsOf(draft, tablet)) ? `Fail to get tablet. tablet_id=${tablet.id}` : undefined;
}

function picksLost(draft: Draft, tablet: Tablet, replicas: readonly Replica[]): boolean {
  const isLost = ({ backendId }: Replica): boolean =>
    backendById(draft.state, backendId)?.running === true &&
    copyOn(tablet, backendId) === undefined &&
    draft.state.lost.some((lost) => lost.ordinal === tablet.ordinal && lost.backendId === backendId);
  const picked = replicas.some(isLost) ? pick(draft, replicas) : undefined;
  return picked !== undefined && isLost(picked);
}

function isOnline(state: State, { backendId, pathHash }: Replica): boolean {
  return backendById(state, backendId)?.disks.some((disk) => disk.pathHash === pathHash && disk.online) === true;
}
