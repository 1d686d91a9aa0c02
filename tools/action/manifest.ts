import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

interface Field {
  readonly description: string;
  readonly default?: string;
  readonly value?: string;
}

interface Manifest {
  readonly inputs: Readonly<Record<string, Field>>;
  readonly outputs: Readonly<Record<string, Field>>;
  readonly runs: { readonly steps: readonly { readonly name?: string; readonly run?: string }[] };
}

/** `action.yml`, as far as tests and the manual read it. */
export const manifest: Manifest = parse(readFileSync(new URL('../../action.yml', import.meta.url), 'utf8'));
