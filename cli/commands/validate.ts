import type { Command } from 'commander';
import type { ReadOptions } from '../../adapters/clusterSnapshotFile/read.ts';
import { isPlaced, lineOf, type PlacedFlaw } from '../../adapters/documents/document.ts';
import { DataError, messageOf } from '../../fixtures/errors.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { plain } from '../../reports/text.ts';
import { type Context, print } from '../context.ts';
import { exitOfError } from '../errors.ts';
import { exits } from '../exits.ts';
import { checkFile } from '../files/checkFile.ts';
import { type OutputOptions, type ProfileOptions, withFormat, withProfile } from '../options.ts';

/** What one file is, or what is wrong with it; a file may have several flaws. */
type Validated =
  | { readonly path: string; readonly valid: true; readonly kind: string; readonly warnings: readonly PlacedFlaw[] }
  | {
      readonly path: string;
      readonly valid: false;
      readonly error: string;
      readonly code: number;
      readonly flaws: readonly PlacedFlaw[];
    };

type ValidateOptions = OutputOptions & ProfileOptions & { readonly leader?: string };

/** `validate FILE...`: says whether files are well-formed fixtures, scenarios, broken laws, reports, recordings or YAML files of the kit or of a restore. */
export function defineValidate(command: Command, context: Context): void {
  command
    .argument('<file...>', 'the files, or - for standard input; their content says what they are meant to be')
    .option('--leader <host>', 'host of the leader FE, which must not be among the frontends');
  withFormat(withProfile(command)).action(async (paths: readonly string[], options: ValidateOptions) => {
    const { format, leader, profile } = options;
    const files: Validated[] = [];
    for (const path of paths) files.push(await validate(path, { leaderHost: leader, profile }, context));
    print(context, format, { files: files.map(shown) }, () => validationText(files));
    context.exitWith(worstCode(files));
  });
}

async function validate(path: string, options: ReadOptions, context: Context): Promise<Validated> {
  try {
    const checked = await checkFile(path, options, context);
    if ('kind' in checked) return { path, valid: true, kind: checked.kind, warnings: checked.warnings ?? [] };
    const [error = ''] = checked.flaws.map((flaw) => lineOf(plain(path), flaw));
    return { path, valid: false, error, code: exits.data, flaws: checked.flaws };
  } catch (error) {
    const code = exitOfError(error);
    if (code === exits.internal) throw error;
    const flaws = error instanceof DataError && isPlaced(error.flaw) ? [error.flaw] : [];
    return { path, valid: false, error: messageOf(error), code, flaws };
  }
}

/** A broken file weighs more than a missing one: it has been looked at. */
function worstCode(files: readonly Validated[]): number {
  const codes = files.flatMap((file) => (file.valid ? [] : [file.code]));
  return codes.includes(exits.data) ? exits.data : (codes[0] ?? exits.conforms);
}

/** As documented for scripts; a place alone says nothing of a file that cannot be read at all. */
function shown(file: Validated): object {
  const { path, valid } = file;
  if (valid) return { path, valid, kind: file.kind, warnings: file.warnings.map(shownFlaw) };
  return { path, valid, error: file.error, ...(file.flaws.length === 0 ? {} : { flaws: file.flaws.map(shownFlaw) }) };
}

function shownFlaw({ line, column, pointer, found, expected }: PlacedFlaw): object {
  return { line, column, path: pointer, message: found, expected };
}

/** A table of the files, then a line for each flaw that has a place of its own. */
function validationText(files: readonly Validated[]): string {
  const rows = files.flatMap(rowOf);
  const table = rows.length === 0 ? [] : [alignedTable(['result', 'file', 'what'], rows)];
  return [...table, ...files.flatMap(linesOf)].join('\n');
}

function rowOf(file: Validated): readonly (readonly string[])[] {
  if (file.valid) return [['valid', file.path, file.kind]];
  return file.flaws.length === 0 ? [['invalid', file.path, file.error]] : [];
}

function linesOf(file: Validated): readonly string[] {
  const path = plain(file.path);
  if (file.valid) return file.warnings.map((warning) => lineOf(path, warning, 'warning: '));
  return file.flaws.map((flaw) => lineOf(path, flaw));
}
