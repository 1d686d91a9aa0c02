import type { Census } from '../../../../adapters/adapter.ts';
import { grouped, spreadOf, sumOf } from '../../../../model/util/lists.ts';
import type { Storage } from '../../backends/storage.ts';
import type { Disk, Tablet } from '../../backends/tablet.ts';

/** A backend that runs and belongs to the cluster. */
export interface Member {
  readonly storage: Storage;
  readonly isLeaving: boolean;
  /** As the frontend counts them. A backend keeps a surplus one until its next report. */
  readonly replicas: number;
}

interface Followed {
  readonly replicationNum: number;
  readonly visited: Set<Disk>;
  copies: readonly Tablet[];
}

/** Counts what the simulated backends hold, which costs far less than a view of each replica. */
export class CensusTaker {
  readonly #tablets = new Map<number, Followed>();
  readonly #work = { moves: 0, returns: 0, bytes: 0 };

  /** Follows the tablets that have just been created, and gives their ids in order. */
  adopt(members: readonly Member[], replicationNum: number): number[] {
    const created = [...copiesOn(members)].filter(([id]) => !this.#tablets.has(id));
    for (const [id, copies] of created)
      this.#tablets.set(id, { replicationNum, copies, visited: new Set(copies.map(({ disk }) => disk)) });
    return created.map(([id]) => id).sort((one, other) => one - other);
  }

  /** The census now. A copy that has come and gone since the last one is not counted. */
  take(members: readonly Member[]): Census {
    const [held, staying] = [copiesOn(members), members.filter(({ isLeaving }) => !isLeaving)];
    const inService = new Set(staying.flatMap(({ storage }) => storage.disks));
    let lacking = 0;
    for (const [id, tablet] of this.#tablets) {
      this.#follow(tablet, held.get(id) ?? [], inService);
      lacking += Math.max(0, tablet.replicationNum - tablet.copies.length);
    }
    const used = staying.flatMap(({ storage }) =>
      storage.disks.map((disk) => (100 * storage.freeBytes(disk)) / disk.totalBytes),
    );
    return {
      ...this.#work,
      lacking,
      leaving: sumOf(members.map(({ isLeaving, replicas }) => (isLeaving ? replicas : 0))),
      diskSpread: spreadOf(used),
      replicaSpread: spreadOf(staying.map(({ replicas }) => replicas)),
    };
  }

  /** New copies first make up for those that are out of service. Any further one is a move. */
  #follow(tablet: Followed, copies: readonly Tablet[], inService: ReadonlySet<Disk>): void {
    const owed = tablet.replicationNum - tablet.copies.filter(({ disk }) => inService.has(disk)).length;
    for (const [nth, { disk, bytes }] of copies.filter((copy) => !tablet.copies.includes(copy)).entries()) {
      this.#work.bytes += bytes;
      this.#work.moves += Number(nth >= owed);
      this.#work.returns += Number(nth >= owed && tablet.visited.has(disk));
      tablet.visited.add(disk);
    }
    tablet.copies = copies;
  }
}

function copiesOn(members: readonly Member[]): ReadonlyMap<number, readonly Tablet[]> {
  const copies = members.flatMap(({ storage }) => [...storage.tablets.values()]);
  return grouped(copies, ({ identity }) => identity.tabletId);
}
