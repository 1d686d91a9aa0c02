import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Command } from 'commander';
import { MissingInputError } from '../../fixtures/errors.ts';
import { writeFileAtomically } from '../../fixtures/files.ts';
import { bytesOf } from '../../fixtures/input.ts';
import { readReplayable } from '../../fixtures/read.ts';
import { jsonText } from '../../fixtures/write.ts';
import { didYouMean } from '../../model/closest.ts';
import { findingFolders } from '../../reports/earlier.ts';
import { slug } from '../../reports/report.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { defaultReportFolder, type OutputOptions, withFormat } from '../options.ts';

type PromoteOptions = OutputOptions & { readonly from: string; readonly to: string };

/** What is kept of a finding: the name of its new folder, and its files. */
interface Regression {
  readonly name: string;
  readonly files: readonly (readonly [name: string, text: string])[];
}

/** `promote FINDING...`: keeps findings as fixtures of the user's project, each with its test. */
export function definePromote(command: Command, context: Context): void {
  withFormat(command)
    .argument('<finding...>', 'its name in the report, such as SL-4, or its folder or file')
    .option('--from <dir>', 'folder of the report', defaultReportFolder)
    .option('--to <dir>', 'folder of your fixtures', 'regressions')
    .action((findings: readonly string[], { from, to, format }: PromoteOptions) => {
      // All are read before any is written.
      const folders = findings.map((finding) => regressionOf(fileOf(finding, from))).map((each) => keep(each, to));
      print(context, format, { folders }, () => folders.map((folder) => `kept in ${folder}`).join('\n'));
    });
}

function fileOf(finding: string, report: string): string {
  const place = existsSync(finding) ? finding : folderNamed(finding, report);
  if (!statSync(place).isDirectory()) return place;
  return join(place, existsSync(join(place, 'law.json')) ? 'law.json' : 'fixture.json');
}

/** A finding of the latest run, or else the only earlier one of that name. */
function folderNamed(name: string, report: string): string {
  const folders = findingFolders(report);
  const exact = folders.filter((folder) => basename(folder) === name);
  const [found, ...others] =
    exact.length > 0 ? exact : folders.filter((folder) => basename(folder).replace(/-[0-9a-f]{12}$/, '') === name);
  if (found === undefined) {
    const hint = didYouMean(
      name,
      folders.map((folder) => basename(folder)),
    );
    throw new MissingInputError(name, `there is no such file, and no such finding in ${report}${hint}`);
  }
  if (others.length > 0)
    throw new UsageError(`earlier runs have found several ${name}; choose one of ${[found, ...others].join(', ')}`);
  return found;
}

function regressionOf(file: string): Regression {
  const replayable = readReplayable(file);
  const [name, fileName] =
    replayable.form === 'law' ? [replayable.law.property, 'law.json'] : [replayable.fixture.id, 'fixture.json'];
  const beside = (other: string): string => join(dirname(file), other);
  const test = existsSync(beside('regression.test.ts')) ? ['regression.test.ts', 'package.json'] : [];
  const document = jsonText(replayable.form === 'law' ? replayable.law : replayable.fixture);
  return {
    name: slug(name),
    files: [[fileName, document], ...test.map((other) => [other, fileText(beside(other))] as const)],
  };
}

/** Nothing is overwritten: where a folder of that name holds something else, the next number is taken. */
function keep({ name, files }: Regression, parent: string): string {
  const isFree = (folder: string): boolean =>
    files.every(([file, text]) => !existsSync(join(folder, file)) || fileText(join(folder, file)) === text);
  let folder = join(parent, name);
  for (let nth = 2; !isFree(folder); nth += 1) folder = join(parent, `${name}-${nth}`);
  for (const [file, text] of files) writeFileAtomically(join(folder, file), text);
  return folder;
}

function fileText(path: string): string {
  return bytesOf(path).toString('utf8');
}
