import type { Command } from '../../../../model/scenario.ts';
import { type Cast, replicate, table } from './script.ts';

/** Statements at their edges: a page past the last row, a table that does not exist, a replica that is missing. */
export function edgeStatements({ all }: Cast): readonly Command[] {
  return [
    table('t1', 2, all.length),
    { do: 'showTablets', table: 't1', offset: all.length, limit: 2 * all.length },
    { do: 'showReplicaStatus', table: 't2' },
    replicate('t1', 3),
    { do: 'showReplicaStatus', table: 't1' },
    { do: 'showStatistic' },
    { do: 'repairTable', table: 't1' },
    { do: 'cancelRepair', table: 't1' },
  ];
}
