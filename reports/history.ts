import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../adapters/documents/json.ts';
import type { EarlierCase } from '../engine/index.ts';
import { fixtureScheme } from '../fixtures/caseFixture.ts';
import { profileNameOf, type Replayable } from '../fixtures/documents.ts';
import { DataError, MissingInputError } from '../fixtures/errors.ts';
import { readAs } from '../fixtures/fileForm.ts';
import { readReplayable } from '../fixtures/read.ts';
import { kindFoundOn } from './counterexample.ts';
import { findingFolders } from './earlier.ts';

/** What is about to be judged. Its known deviations are not tried again. */
interface Judged {
  readonly target: string;
  readonly profile: string;
  readonly isKnown: (property: string, kind: string) => boolean;
}

/**
 * What earlier runs have left in a report for this target and profile, the latest run first. Scenarios of other targets are left
 * alone: what is harmless in memory may take hours on a cluster, or break it.
 *
 * @param warn told of each file that cannot be read; it is skipped.
 */
export function earlierCases(
  report: string,
  { target, profile, isKnown }: Judged,
  warn: (line: string) => void,
): EarlierCase[] {
  const files = findingFolders(report).flatMap((folder) => [join(folder, 'fixture.json'), join(folder, 'law.json')]);
  return files
    .flatMap((file) => (existsSync(file) ? readable(file, warn) : []))
    .filter((replayable) => profileNameOf(replayable) === profile)
    .flatMap((replayable): EarlierCase[] => {
      if (replayable.form === 'law')
        return [
          { property: replayable.law.property, calls: replayable.law.calls.map(({ law, args }) => ({ law, args })) },
        ];
      const { properties, scenario } = replayable.fixture;
      const kind = kindFoundOn(replayable.fixture, target);
      return properties
        .filter((property) => kind !== undefined && !isKnown(property, kind))
        .map((property) => ({ property, scenario }));
    });
}

function readable(file: string, warn: (line: string) => void): Replayable[] {
  try {
    return [readReplayable(file)];
  } catch (error) {
    if (!(error instanceof DataError || error instanceof MissingInputError)) throw error;
    if (!isCaseFixture(file)) warn(`not tried again: ${error.message}`);
    return [];
  }
}

/** A finding of `backend:` or `system:` is for no other target, but nothing is wrong with its file. */
function isCaseFixture(file: string): boolean {
  const check = (value: unknown) => ({ value: fixtureScheme(Reflect.get(Object(value), 'kind')) !== undefined });
  try {
    return readAs({ parse: parseJson, check }, file);
  } catch {
    return false;
  }
}
