import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import type { Capability } from '../../adapters/adapter.ts';
import { draftDeviations } from '../../fixtures/deviations/draft.ts';
import { readDeviations } from '../../fixtures/deviations/read.ts';
import { shippedDeviations, shippedDeviationsFile } from '../../fixtures/deviations/shipped.ts';
import { OutputError } from '../../fixtures/errors.ts';
import { writeFileAtomically } from '../../fixtures/files.ts';
import { didYouMean } from '../../model/closest.ts';
import type { CampaignResult } from '../../properties/campaign/index.ts';
import { applyingTo, type Deviations, toleranceOf, tolerate } from '../../properties/campaign/index.ts';
import type { Io } from '../context.ts';
import { UsageError } from '../errors.ts';
import type { ProfileOptions } from '../options.ts';
import { profileValue } from '../values.ts';

/** Options about what a target is known to do otherwise. */
export type DeviationOptions = {
  readonly deviations?: string;
  readonly writeDeviations?: string;
  readonly overwrite?: true;
};

/** Adds `--deviations`, `--write-deviations` and `--overwrite`. */
export function withDeviations(command: Command): Command {
  const shipped = shippedDeviations().join(', ');
  return command
    .option(
      '--deviations <file>',
      `known deviations to tolerate: a file, or one of the lists that come with the kit: ${shipped}`,
    )
    .option(
      '--write-deviations <file>',
      'write the failures of this run to a file, as a first list of known deviations',
    )
    .option('--overwrite', 'allow --write-deviations to replace an existing file');
}

/**
 * What `--deviations` names; undefined when it is not there.
 *
 * @throws UsageError when there is no such list.
 * @throws MissingInputError when the file cannot be read.
 * @throws DataError when it is not right.
 */
export function givenDeviations({ deviations: name }: DeviationOptions): Deviations | undefined {
  return name === undefined ? undefined : readDeviations(fileOf(name));
}

/**
 * The options with the profile from which the known deviations are, unless the user has chosen one.
 *
 * @throws UsageError when that is another one.
 */
export function promisedBy<Options extends ProfileOptions>(
  deviations: Deviations | undefined,
  options: Options,
  isProfileGiven: boolean,
): Options {
  if (deviations === undefined || deviations.profile === options.profile.name) return options;
  if (!isProfileGiven) return { ...options, profile: profileValue(deviations.profile) };
  throw new UsageError(
    `the list of known deviations is for the profile ${deviations.profile}, not for ${options.profile.name}: leave out --profile, ` +
      'or write another list with --write-deviations',
  );
}

/** How a result is judged in the light of what is known; as it is when nothing is. */
export interface Knowledge {
  readonly isKnown: (property: string, kind: string) => boolean;
  readonly judge: (result: CampaignResult, complete: boolean) => CampaignResult;
}

/**
 * What is known of a target on a day.
 *
 * @param deviations undefined when none were given.
 * @param capabilities what the target can do.
 * @param now only the day counts, in UTC.
 */
export function knowledgeOf(
  deviations: Deviations | undefined,
  capabilities: ReadonlySet<Capability>,
  now: Date,
): Knowledge {
  if (deviations === undefined) return { isKnown: () => false, judge: (result) => result };
  const today = now.toISOString().slice(0, 'YYYY-MM-DD'.length);
  return {
    isKnown: (property, kind) => toleranceOf(applyingTo(capabilities, deviations), property, kind, today) !== undefined,
    judge: (result, complete) => tolerate(result, deviations, { today, complete, capabilities }),
  };
}

/**
 * Makes sure, before anything is judged, that the options go together and the file can be written.
 *
 * @throws UsageError when they do not.
 * @throws OutputError when there is a file already.
 */
export function expectWritable({ deviations, writeDeviations: path, overwrite }: DeviationOptions): void {
  if (path === undefined) {
    if (overwrite === true) throw new UsageError('--overwrite has an effect only together with --write-deviations');
    return;
  }
  if (deviations !== undefined) {
    throw new UsageError(
      '--write-deviations cannot extend a list: leave out --deviations, then merge the two files by hand',
    );
  }
  if (overwrite !== true && existsSync(path)) {
    throw new OutputError(path, 'this file exists already. Choose another name, or add --overwrite.');
  }
}

/** Writes what `--write-deviations` asks for, and says what became of it. */
export function writeFound(result: CampaignResult, { writeDeviations: path }: DeviationOptions, { stderr }: Io): void {
  if (path === undefined) return;
  const draft = result.interrupted === undefined ? draftDeviations(result) : undefined;
  if (draft !== undefined) {
    writeFileAtomically(path, draft);
    stderr.write(
      `${path} was written: fill in why each deviation is tolerated, then pass the file with --deviations\n`,
    );
    return;
  }
  const why =
    result.interrupted === undefined
      ? 'no deviation was found'
      : 'the connection to the target broke, so that the list would be incomplete';
  stderr.write(`${path} was not written: ${why}\n`);
}

/** A list that is shipped is named by its name alone; a file of the same name is `./NAME`. */
function fileOf(name: string): string {
  const shipped = shippedDeviationsFile(name);
  if (shipped !== undefined || existsSync(name) || /[./\\]/.test(name)) return shipped ?? name;
  const names = shippedDeviations();
  const known = `those that are shipped are: ${names.join(', ')}`;
  throw new UsageError(`there is no file ${name} with known deviations${didYouMean(name, names)}; ${known}`);
}
