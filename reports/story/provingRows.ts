import type { Subject } from '../../engine/index.ts';

/** A kind of rows, or the answer of the last command, with the columns to look at. */
export type Proving = readonly [subject: Subject | 'answer', ...columns: string[]];

const answer: Proving = ['answer'];
const version: Proving = ['tablet', 'VisibleVersion'];
const replica: Proving = ['replica', 'Version', 'Status', 'IsBad'];
const task: Proving = ['task', 'State'];
const ends: Proving = ['task', 'From', 'To'];
const priority: Proving = ['task', 'Priority'];
const hint: Proving = ['hint', 'Remaining'];
const freeSlots: Proving = ['slots', 'AvailSlots'];
const score: Proving = ['score', 'Score', 'Class'];
const backend: Proving = ['backend', 'State'];
const job: Proving = ['job', 'State'];
const snapshot: Proving = ['snapshot'];
const folder: Proving = ['folder', 'State'];

/**
 * Which rows prove a finding, the chief ones first: by the prefix of its property, or by its id where that is about something else.
 * Of each kind, reports show the rows that the message of the finding names.
 */
const table: readonly (readonly [ids: string, ...Proving[]])[] = [
  ['WQ DU CL-3 CL-4 CL-7 CL-8 CL-10 CL-12', answer, replica, version],
  ['WQ-7 WQ-8 WQ-16 WQ-21 DU-2', replica, version, answer],
  ['WQ-14 WQ-15', answer, ['table', 'WriteQuorum']],
  ['DU-3', backend, ['disk', 'State'], replica],
  ['CL SC CK LB-8 LB-13 LB-14 LB-18 LB-21', replica, task],
  ['CL-1', ['replica', 'NewReplicaId'], task],
  ['SC-1 CK-2 CK-11 SC-6 SC-7 SC-23', task, ['tablet', 'ScheduledWithoutTask']],
  ['SC-8', ['task', 'State', 'Error']],
  ['SC-9', ['task', 'State', 'Timeout']],
  ['SC-11 SC-12 LB-15', ends, ['disk', 'Medium', 'Used'], replica],
  ['SC-13 SC-14 CL-13 CL-14 CL-15 SC-20 SC-22 SC-26 SC-28 LB-12 LB-25', ends, replica],
  ['SC-31', replica, backend, task],
  ['SC-25', ['task', 'Status'], replica, backend],
  ['SC-2 SC-3 SC-5', ['task', 'Priority', 'Created']],
  ['CK-4 CK-5 CK-9 CK-14', priority, hint],
  ['CK-6 CK-7 CK-8', hint, task],
  ['CK-10', replica, hint, task],
  ['CK-13 RF-1 RF-2 DDL', answer, ['table'], version, replica, backend],
  ['RF SQL', answer],
  ['SN-11 SN-15', answer, job],
  ['SQL-4 SQL-5 SQL-13 SQL-18', answer, replica],
  ['SQL-15 SQL-19 SQL-20 SQL-21', answer, task],
  ['SQL-24', ['task', 'State', 'Created']],
  ['BS', answer, backend, replica],
  ['DC', backend, answer, replica],
  ['SL', freeSlots, ends],
  ['SL-7 SL-8 SL-11', ['slots', 'TotalSlots']],
  ['LB', score, ends],
  ['LB-23', ['disk', 'Medium', 'Used'], score],
  ['LB-11 LB-17', ['score', 'ReplicaNum'], ends],
  ['SN SJ', job, snapshot, folder, ['cluster']],
  ['SJ-4 SJ-5 SJ-12 SJ-13', ['job', 'Created', 'Finished'], ['cluster', 'Interval']],
  ['SJ-6', ['job', 'State', 'Error']],
  ['SN-3 SN-6 SN-7 SN-12 SN-16 SN-17 SP-1 SP-9', snapshot, job, folder],
  ['SP SN-2 SN-5 SN-10 SJ-8 SJ-9 SJ-17', folder, job, ['data']],
  ['SN-14 SN-20 RF-6', answer, ['catalog'], job],
  ['SN-19', ['data'], folder, ['table', 'Rows']],
  ['SN-24', answer, ['table', 'Rows'], ['data']],
  ['RS SN-21', answer, ['table', 'Rows'], ['catalog'], ['cluster']],
  ['RS-5 RS-6 RS-8 RS-9 RS-14', answer, folder, job, ['table', 'Rows']],
];

const byId = new Map(table.flatMap(([ids, ...rows]) => ids.split(' ').map((id) => [id, rows] as const)));

/** The rows that prove a finding of this property; undefined for one that is not the kit's. */
export function provingRowsOf(property: string): readonly Proving[] | undefined {
  return byId.get(property) ?? byId.get(property.replace(/-\d+$/, ''));
}
