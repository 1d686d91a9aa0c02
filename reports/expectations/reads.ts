import type { Command, Load, Outcome } from '../../model/scenario.ts';
import type { ViewRow } from './expectation.ts';

/** Follows the loads of one run. For a query it gives what each tablet has answered, held against what the system has said of them. */
export function following(): (command: Command, outcome: Outcome) => readonly ViewRow[] {
  const places = new Map<string, Pick<Load, 'table' | 'partitions'>>();
  /** How each load has ended that was not refused. */
  const endings = new Map<string, unknown>();
  return (command, outcome) => {
    if (outcome.kind === 'refused') return [];
    if (command.do === 'load' || command.do === 'beginLoad') places.set(command.load, command);
    if (command.do === 'load' || command.do === 'commitLoad')
      endings.set(command.load, outcome.kind === 'loaded' && outcome.status);
    if (command.do === 'dropTable')
      for (const [load, { table }] of places) if (table === command.table) places.delete(load);
    if (command.do !== 'query' || outcome.kind !== 'answered') return [];
    return outcome.contents.map((row) => {
      const due = [...places].filter(
        ([load, { table, partitions }]) =>
          endings.get(load) === 'VISIBLE' && table === row.table && partitions.includes(row.partition),
      );
      const lost = due.filter(([load]) => !row.loads.includes(load)).length;
      return { ...row, lost, unaccepted: row.loads.filter((load) => !endings.has(load)).length };
    });
  };
}
