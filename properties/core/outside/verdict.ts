import type { Check } from '../../../adapters/adapter.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import type { ClientSymptom } from './symptoms.ts';

/** The commands that destroy no copy and take no room away, so that a cluster must get over any sequence of them. */
export const survivableKinds: readonly CommandKind[] = [
  ...(['createTable', 'dropTable', 'load', 'beginLoad', 'commitLoad', 'abortLoad', 'query', 'readReplica'] as const),
  ...(['crashBackend', 'restartBackend', 'failWrites', 'failClones', 'stallClones', 'stallPublish'] as const),
  ...(['addBackend', 'compact', 'repairTable', 'changeLeader', 'heal', 'advance'] as const),
];

/** The core promise that one of these lasting symptoms breaks. Rows that are missing may only wait behind a load that is stuck. */
export function checkBrokenBy({ kind, subject }: ClientSymptom, lasting: readonly ClientSymptom[]): Check {
  const isBehindLoad = lasting.some((each) => each.subject === subject && each.isCommitted === true);
  if (isBehindLoad && (kind === 'rows' || kind === 'load')) return 'visibility';
  if (kind === 'rows' || kind === 'query') return 'rows';
  return kind === 'replica' ? 'credit' : 'recovery';
}

/** Whether one of these lasting symptoms shows that rows are gone: their table lacks them, although it shows newer ones. */
export function isLoss({ kind, subject }: ClientSymptom, lasting: readonly ClientSymptom[]): boolean {
  return kind === 'rows' && !lasting.some((each) => each.kind === 'load' && each.subject === subject);
}
