import { createRequire } from 'node:module';
import type { Ajv2020, Options, ValidateFunction } from 'ajv/dist/2020.js';
import type { Flaw } from '../../model/util/flaw.ts';
import type { SchemaOf } from '../../model/util/schema.ts';
import { firstFlaw } from './schemaErrors.ts';

/**
 * A compiler for the kit's own schemas. Most check only a few values in a process, so compiling is what costs: the code is not
 * optimised, and the published schemas are checked against the meta-schema by a test instead of at every start.
 */
export function schemaCompiler(options: Options = {}): Ajv2020 {
  // Loaded only now, since many runs read no file.
  const ajv: { readonly Ajv2020: typeof Ajv2020 } = createRequire(import.meta.url)('ajv/dist/2020.js');
  const quick = { validateSchema: false, meta: false, inlineRefs: false, code: { optimize: false } };
  return new ajv.Ajv2020({ strict: true, discriminator: true, verbose: true, ...quick, ...options });
}

/**
 * Checks values against a schema, which is compiled at the first one. `malformed` has Ajv's own words, which call the value `dataVar`
 * and will do for what programs write. `flaw` is for people.
 */
export function validatorOf<T>({ json, defs }: SchemaOf<T>, dataVar: string, options?: Options) {
  let ajv: Ajv2020 | undefined;
  let fits: ValidateFunction<T> | undefined;
  return (value: unknown): { readonly value: T } | { readonly malformed: string; readonly flaw: Flaw } => {
    ajv ??= schemaCompiler(options);
    fits ??= ajv.compile<T>({ ...json, $defs: defs });
    if (fits(value)) return { value };
    return { malformed: ajv.errorsText(fits.errors, { dataVar }), flaw: firstFlaw(fits.errors) };
  };
}
