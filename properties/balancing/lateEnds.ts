/** A move need not show its source and destination while it waits (R28). Where it goes is then checked when it begins. */
import { isDeepStrictEqual } from 'node:util';
import type { TaskRow } from '../../model/views/replication.ts';
import { about, cases, excuses, type Say, type Step, TaskMap, Tasks, type Watcher } from '../questions/index.ts';
import { climbs, describeMove, endsOf, goesByScore, hasUnknownLoad, movesIn, UNSHOWN } from './moves.ts';
import { kindByOrigin } from './origins.ts';

function hidesEnds({ Type, SrcBe, DestBe }: TaskRow): boolean {
  return Type === 'BALANCE' && (SrcBe === UNSHOWN || DestBe === UNSHOWN);
}

/** The moves that have begun in this step, after they had waited without their ends. */
export function movesWithLateEnds(step: Step): readonly TaskRow[] {
  const hidden = step.before.pending.filter(hidesEnds);
  if (hidden.length === 0) return hidden;
  return movesIn(step).filter((move) => ['RUNNING', 'FINISHED'].includes(move.State) && Tasks.sameIn(hidden, move));
}

/** The part of LB-10 that needs the step in which such a move was picked. */
export function watchLateDirections(): Watcher {
  const picks = new TaskMap<Step>();
  return (step, say) => {
    if (!goesByScore(step)) return;
    if (!picks.isEmpty)
      for (const move of cases(say, movesWithLateEnds(step))) {
        const pick = picks.get(move);
        if (pick !== undefined) judgeDirection(pick, step, say, move);
      }
    const hidden = step.after.pending.filter(hidesEnds);
    if (hidden.length === 0) picks.clear();
    for (const task of hidden) if (!Tasks.isOpenIn(step.before, task)) picks.put(task, step);
  };
}

const mayHaveOtherLoad = excuses<[pick: Step, start: Step]>({
  'the statistics changed while the move waited': (pick, start) =>
    !isDeepStrictEqual(pick.after.load, start.before.load),
});

/** The ends may have been chosen at any time from the pick to the start, so the move is wrong only by the statistics of both. */
function judgeDirection(pick: Step, start: Step, say: Say, move: TaskRow): void {
  if (hasUnknownLoad(say, pick, move) || mayHaveOtherLoad(say, pick, start)) return;
  if (hasUnknownLoad(say, start, { ...move, Create: move.LstSched ?? start.before.nowMs })) return;
  say.exercised();
  const reasons = (task: TaskRow) => [...endsOf(pick, task), ...endsOf(start, task)].map(climbs);
  const isWrong = (task: TaskRow): boolean => !reasons(task).includes(undefined);
  if (isWrong(move))
    about(say, move).violated(
      kindByOrigin(start, move, 'moves to the higher load', isWrong),
      `${describeMove(move)}: ${reasons(move).at(-1)}`,
    );
}
