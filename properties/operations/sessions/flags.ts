import { type Shown, shownKey, wholeNumber } from '../results.ts';
import { eachAnswer, hasColumns, type SessionCheck } from './answer.ts';

/** Whether a replica is shown as OK in the same row that tells why it is not (R17). */
export const flagChecks: readonly SessionCheck[] = [
  eachAnswer('SQL-5', 'replicaStatus', (answer, rows, say) => {
    if (!hasColumns(answer, 'IsBad') && !hasColumns(answer, 'LastFailedVersion'))
      return void say.skipped?.('a column was left out');
    for (const row of rows) {
      if (row.cell('Status') !== 'OK') continue;
      say.exercised();
      const flaw = flawIn(row);
      if (flaw !== undefined) say.violated('shown as OK', `replica ${shownKey(row)} is shown as OK, but ${flaw}`);
    }
  }),
];

function flawIn(row: Shown): string | undefined {
  if (row.cell('IsBad').toLowerCase() === 'true') return 'it is bad';
  const failed = wholeNumber(row.cell('LastFailedVersion')) ?? -1;
  return failed > 0 ? `it misses version ${failed}` : undefined;
}
