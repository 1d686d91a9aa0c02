import { alignedTable, numeric } from '../reports/formats/alignedTable.ts';
import type { BenchDocument, Ratio } from './document.ts';
import type { CommandTime } from './wholeCommands.ts';

/** The document as aligned tables for a terminal. */
export function tablesOf({ machine, commands, ratios }: BenchDocument): string {
  const head = `Node ${machine.node}, ${machine.cores} x ${machine.cpu}`;
  return [head, commandTable(commands), ratioTable(ratios)].join('\n\n');
}

function ratioTable(ratios: readonly Ratio[]): string {
  return alignedTable(
    ['ratio', ...numeric('is')],
    ratios.map(({ name, ratio }) => [name, ratio.toFixed(2)]),
  );
}

function commandTable(times: readonly CommandTime[]): string {
  return alignedTable(
    ['whole command', ...numeric('wall, s', 'processor, s', 'commands', 'commands/s')],
    times.map(({ name, wallS, processorS, commands, snapshots }) => [
      snapshots === undefined ? name : `${name}: ${grouped(snapshots.jobs)} jobs, ${snapshots.restores} restores`,
      wallS.toFixed(1),
      processorS.toFixed(1),
      grouped(commands),
      grouped(Math.round(commands / wallS)),
    ]),
  );
}

function grouped(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ' ');
}
