import type { TaskRow } from '../../../model/views/replication.ts';
import type { Say } from '../../questions/index.ts';
import { type Shown, wholeNumber } from '../results.ts';
import { eachAnswer, type SessionCheck } from './answer.ts';

/** What tells one repair in the history from another. */
type Repair = Pick<TaskRow, 'State' | 'Status' | 'TabletId' | 'DestBe' | 'VisibleVer' | 'CmtVer'>;

/** More than loads and faults that nobody here knows of can explain. Fewer will do for a repair in place with no commit between. */
const VAIN_REPAIRS = { forVisible: 10, forCommitted: 5 };

const cloning = ['VERSION_INCOMPLETE', 'NEED_FURTHER_REPAIR', 'REPLICA_MISSING', 'REPLICA_RELOCATING'];

/** Whether the history shows a repair that repeats without effect (R07, R14). */
export const repairChecks: readonly SessionCheck[] = [
  eachAnswer('SC-26', 'tasks', (_answer, rows, say) => judgeRepeatedRepairs(rows.flatMap(repairIn), say)),
];

/** Without its version and its destination a row proves nothing. */
function repairIn(row: Shown): readonly Repair[] {
  const VisibleVer = wholeNumber(row.cell('VisibleVer'));
  const [State, Status, TabletId, DestBe] = [
    row.cell('State'),
    row.cell('Status'),
    row.cell('TabletId'),
    row.cell('DestBe'),
  ];
  if (VisibleVer === undefined || wholeNumber(TabletId) === undefined || wholeNumber(DestBe) === undefined) return [];
  return [{ State, Status, TabletId, DestBe, VisibleVer, CmtVer: wholeNumber(row.cell('CmtVer')) ?? -1 }];
}

/** Judges a history by itself: a clone that has finished needs no other for the same version and backend. */
export function judgeRepeatedRepairs(history: readonly Repair[], say: Say): void {
  const alike = new Map<string, Repair[]>();
  for (const task of history) {
    if (task.State !== 'FINISHED' || !cloning.includes(task.Status) || task.DestBe === '-1') continue;
    say.exercised();
    const key = `tablet ${task.TabletId} on backend ${task.DestBe} was repaired for version ${task.VisibleVer}`;
    const same = alike.get(key) ?? [];
    alike.set(key, same);
    same.push(task);
  }
  for (const [what, repairs] of alike)
    if (repairs.length > mostOf(repairs))
      say.violated('repaired in vain', `the replica of ${what} ${repairs.length} times`);
}

function mostOf(repairs: readonly Repair[]): number {
  const isSame = repairs.every(
    ({ Status, CmtVer }) => Status === 'VERSION_INCOMPLETE' && CmtVer > 0 && CmtVer === repairs[0]?.CmtVer,
  );
  return isSame ? VAIN_REPAIRS.forCommitted : VAIN_REPAIRS.forVisible;
}
