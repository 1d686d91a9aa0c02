/** The JSON files that lie beside a fixture in a report. They do not say their kind, so their names tell it. */

import answers from '../../fixtures/schemas/answers.schema.json' with { type: 'json' };
import rehearsal from '../../fixtures/schemas/rehearsal.schema.json' with { type: 'json' };
import target from '../../fixtures/schemas/target.schema.json' with { type: 'json' };
import { type Check, checkOf, checkOutcomesForm } from '../../fixtures/schemas.ts';
import { outcomesFile } from '../../reports/counterexample.ts';
import { targetFile } from '../../reports/namedTarget.ts';

/** By the name of the file: what `validate` calls it, and its check. */
export const companions = new Map<string, { readonly kind: string; readonly check: Check<unknown> }>([
  [outcomesFile, { kind: 'outcomes of a finding', check: checkOutcomesForm }],
  [targetFile, { kind: 'target of a finding', check: checkOf(target) }],
  ['rehearsal.json', { kind: 'rehearsal', check: checkOf(rehearsal) }],
  ['answers.json', { kind: 'answers that differ', check: checkOf(answers) }],
]);
