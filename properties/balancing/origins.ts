import type { TaskRow } from '../../model/views/replication.ts';
import { Cluster, convention, type Step, Tasks } from '../questions/index.ts';
import { endsOf, isFresh, precedesStatistics } from './moves.ts';

/**
 * Which backend a move relieves (R23, R28). `SrcBe` only says where its clone reads, and that may be any healthy replica. So by the
 * documentation a move is wrong only if it is wrong whichever backend gives up its replica.
 */

/** The kind of what is wrong only if a move relieves the backend that it reads from. */
export const sourceNotRelieved = 'wrong for its source';

/** What that kind rests on. */
export const basisOfSource = {
  [sourceNotRelieved]: convention('TabletScheduler', 'a move reads from the replica that it replaces'),
};

/** The backends that may give up their replica for this move. */
function originsOf({ before, after }: Step, { TabletId, DestBe }: TaskRow): string[] {
  const rows = [before, after].flatMap((seen) => Cluster.tabletWithId(seen, TabletId)?.replicas ?? []);
  return rows.map(({ BackendId }) => BackendId).filter((id) => id !== DestBe);
}

/** The kind of a move that is wrong if it relieves its source: `kind` if it is as wrong from every other backend. */
export function kindByOrigin(step: Step, move: TaskRow, kind: string, isWrong: (move: TaskRow) => boolean): string {
  return originsOf(step, move).every((SrcBe) => isWrong({ ...move, SrcBe })) ? kind : sourceNotRelieved;
}

/** Those of the backends that had no more load than the destination when the move was picked, as far as that was seen. */
export function lighterOrigins(step: Step, move: TaskRow): string[] {
  if (Tasks.isOpenIn(step.before, move) || !isFresh(step, move) || precedesStatistics(step, move)) return [];
  return originsOf(step, move).filter((SrcBe) => {
    const ends = endsOf(step, { ...move, SrcBe });
    return ends.length > 0 && ends.every(({ source, destination }) => source.Score <= destination.Score);
  });
}
