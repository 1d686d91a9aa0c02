import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../../../adapters/documents/json.ts';
import { type FileForm, readAs } from '../../../fixtures/fileForm.ts';
import schema from '../../../fixtures/schemas/backend-fixture.schema.json' with { type: 'json' };
import { checkOf } from '../../../fixtures/schemas.ts';
import type { Sequence } from './model/operations.ts';
import type { KnownBackendBug } from './search/known.ts';

/** Operations on backends, as in `schemas/backend-fixture.schema.json`. It passes if no property fails. */
export interface BackendFixture {
  readonly $schema?: string;
  readonly kind: 'tabletproof-backend-fixture';
  readonly version: 1;
  readonly kit?: string;
  readonly title: string;
  readonly found?: { readonly property: string; readonly kind: string };
  readonly sequences: readonly Sequence[];
}

/** The file of such a fixture. */
export const backendFixtureFile: FileForm<BackendFixture> = { parse: parseJson, check: checkOf(schema) };

/** The bugs of `examples/backend`. */
export function knownBackendBugs(): readonly KnownBackendBug[] {
  const [fromSources = '', fromBuild = ''] = ['../../..', '../../../..'].map((root) =>
    join(import.meta.dirname, root, 'examples/backend'),
  );
  const folder = existsSync(fromSources) ? fromSources : fromBuild;
  return readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .map((name) => readAs(backendFixtureFile, join(folder, name)))
    .flatMap(({ title, found, sequences }) => (found ? [{ title, sequences, ...found }] : []));
}
