import type { Command } from 'commander';
import { alignedTable, numeric } from '../../reports/formats/alignedTable.ts';
import { checkVectors, type VectorsReport } from '../../reports/recordings/vectors/checkVectors.ts';
import { decisionsOf } from '../../reports/recordings/vectors/decisions.ts';
import { plain } from '../../reports/text.ts';
import { type Context, print } from '../context.ts';
import { exits } from '../exits.ts';
import { type OutputOptions, type ProfileOptions, withFormat, withProfile } from '../options.ts';

type VectorsOptions = OutputOptions & ProfileOptions;

const columns = ['file', ...numeric('rows', 'agree', 'disagree')];

/** `vectors DIR`: checks the rules of a profile against recorded behaviour. */
export function defineVectors(command: Command, context: Context): void {
  command.argument('<dir>', 'folder with recordings (*.csv, *.jsonl, also with .gz)');
  withFormat(withProfile(command)).action(async (directory: string, options: VectorsOptions) =>
    context.exitWith(await vectors(directory, options, context)),
  );
}

async function vectors(directory: string, { profile, format }: VectorsOptions, context: Context): Promise<number> {
  const report = await checkVectors(directory, decisionsOf(profile));
  print(context, format, report, () => vectorsText(report));
  if (report.files.some(({ disagree }) => disagree > 0)) return exits.violates;
  // A folder in which nothing was found to check has shown nothing.
  return report.files.some(({ rows }) => rows > 0) ? exits.conforms : exits.unknown;
}

function vectorsText({ profile, files, skipped }: VectorsReport): string {
  const rows = files.map(({ file, rows: count, agree, disagree }) => [file, count, agree, disagree].map(String));
  const lines = [
    ...files.flatMap(({ firstDisagreements }) => firstDisagreements),
    ...skipped.map(({ file, reason }) => `not checked: ${file}: ${reason}`),
  ];
  return [`profile ${profile}`, alignedTable(columns, rows), ...lines.map((text) => plain(text))].join('\n');
}
