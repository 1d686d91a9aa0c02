import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../adapters/documents/json.ts';
import { readAs } from '../fixtures/fileForm.ts';
import { bytesOf } from '../fixtures/input.ts';
import { checkOutcomesForm } from '../fixtures/schemas.ts';
import type { Outcome } from '../model/scenario.ts';
import type { Checked } from '../model/util/flaw.ts';
import { outcomesFile } from './counterexample.ts';
import { type NamedTarget, targetFile } from './namedTarget.ts';

/**
 * The target that showed a finding; undefined when the finding does not name one.
 *
 * @param folder of the finding.
 * @param profile by which it was found.
 * @throws DataError when the file that names it is broken.
 */
export function targetIn(folder: string, profile: string): NamedTarget | undefined {
  const path = join(folder, targetFile);
  if (existsSync(path)) return readAs({ parse: parseJson, check: (value) => checked(value, profile) }, path);
  const test = ['regression.test.ts', 'regression.txt'].map((name) => join(folder, name)).find(existsSync);
  return test === undefined ? undefined : namedInTest(bytesOf(test).toString('utf8'), profile);
}

/**
 * What the target has answered to the commands of a finding; nothing when that was not kept.
 *
 * @throws DataError when the file is broken.
 */
export function outcomesIn(folder: string): readonly Outcome[] {
  const path = join(folder, outcomesFile);
  return existsSync(path) ? readAs({ parse: parseJson, check: checkOutcomesForm }, path) : [];
}

function checked(value: unknown, profile: string): Checked<NamedTarget> {
  const fields = new Map<string, unknown>(Object.entries(value ?? {}));
  const named = namedBy((name) => fields.get(name), profile);
  if (named !== undefined) return { value: named };
  return { flaws: [{ pointer: '', found: 'it names no target', expected: 'an object with the key target' }] };
}

/** Older reports name their target in a test, each value as JSON in a line of its own. */
function namedInTest(text: string, profile: string): NamedTarget | undefined {
  return namedBy((name) => {
    const [, literal] =
      new RegExp(`^(?:const ${name} =|  ${name}:) (true|"(?:[^"\\\\\\n]|\\\\["\\\\])*")[;,]\\r?$`, 'm').exec(text) ??
      [];
    return literal === undefined ? undefined : JSON.parse(literal);
  }, profile);
}

function namedBy(field: (name: string) => unknown, usualProfile: string): NamedTarget | undefined {
  const [target, profile, tune, faults, customProperties] = [
    'target',
    'profile',
    'tune',
    'faults',
    'customProperties',
  ].map(field);
  if (typeof target !== 'string') return undefined;
  return {
    target,
    profile: typeof profile === 'string' ? profile : usualProfile,
    ...(tune === true ? { tune } : {}),
    ...(typeof faults === 'string' ? { faults } : {}),
    ...(typeof customProperties === 'string' ? { customProperties } : {}),
  };
}
