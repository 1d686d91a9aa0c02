/** `promote`, for a finding of a target with its own kind of case. */
import { dirname, parse } from 'node:path';
import { parseJson } from '../../adapters/documents/json.ts';
import { fixtureScheme } from '../../fixtures/caseFixture.ts';
import { checkAs, readAs, readTextFile } from '../../fixtures/fileForm.ts';
import { bytesOf } from '../../fixtures/input.ts';
import { targetIn } from '../../reports/kept.ts';
import { plain } from '../../reports/text.ts';
import { UsageError } from '../errors.ts';
import { caseTargetFor } from './targets.ts';

/** A finding as `promote` keeps it. */
export interface CaseRegression {
  readonly title: string;
  readonly target: string;
  readonly fixture: string;
}

/**
 * Gives undefined for any other file.
 * @param chosen the value of `--target`.
 */
export async function caseRegression(file: string, chosen: string | undefined): Promise<CaseRegression | undefined> {
  const check = (value: unknown) => ({ value: fixtureScheme(Reflect.get(Object(value), 'kind')) ?? '' });
  const scheme = checkAs({ parse: parseJson, check }, bytesOf(file));
  const entry = 'value' in scheme ? caseTargetFor(scheme.value) : undefined;
  if (entry === undefined) return undefined;
  const { found } = readAs({ parse: parseJson, check: (await entry.load()).kind.fixture.check }, file);
  const target = chosen ?? targetIn(dirname(file), '')?.target;
  if (target === undefined || caseTargetFor(target) !== entry)
    throw new UsageError(`say what the test of ${file} checks, with --target ${entry.form}`);
  return {
    title: plain(found ? `${found.property}: ${found.kind}` : parse(file).name),
    target,
    fixture: readTextFile(file),
  };
}
