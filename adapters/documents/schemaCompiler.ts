import { createRequire } from 'node:module';
import type { Ajv2020, Options, ValidateFunction } from 'ajv/dist/2020.js';
import type { SchemaOf } from './schema.ts';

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

/** For what programs write, where Ajv's own words will do. They call the value `dataVar`. Compiles at the first value. */
export function validatorOf<T>({ json, defs }: SchemaOf<T>, dataVar: string) {
  let ajv: Ajv2020 | undefined;
  let fits: ValidateFunction<T> | undefined;
  return (value: unknown): { readonly value: T } | { readonly malformed: string } => {
    ajv ??= schemaCompiler();
    fits ??= ajv.compile<T>({ ...json, $defs: defs });
    return fits(value) ? { value } : { malformed: ajv.errorsText(fits.errors, { dataVar }) };
  };
}
