import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { documents } from './documents.ts';
import { flaws } from './flaws.ts';

const schemas = join(import.meta.dirname, '..', '..', '..', 'fixtures', 'schemas');
const fits = new Ajv2020({ strict: true }).compile(
  JSON.parse(readFileSync(join(schemas, 'cluster-snapshot.schema.json'), 'utf8')),
);

test('the published schema accepts what the reading accepts', async () => {
  const drawn = documents(false);
  await fc.assert(
    fc.property(drawn, (document) => {
      expect(fits(document), JSON.stringify(fits.errors)).toBe(true);
    }),
    { numRuns: 200 },
  );
  const blank = { cluster_snapshot: null, frontends: null, compute_nodes: null, storage_volumes: null };
  expect([null, {}, blank].map((document) => fits(document))).toEqual([true, true, true]);
  expect(
    fits({
      cluster_snapshot: { cluster_snapshot_path: 's3://b/i/meta', storage_volume_name: 'v' },
      storage_volumes: null,
    }),
  ).toBe(false);
});

test.each(flaws.map((flaw) => [flaw.name, flaw] as const))(
  'the published schema refuses what is no reference: %s',
  async (_, flaw) => {
    const drawn = documents(true);
    await fc.assert(
      fc.property(drawn, fc.nat(20), (document, nth) => {
        expect(fits(flaw.plant(document, nth).document)).toBe(!flaw.isOfForm);
      }),
      { numRuns: 4 },
    );
  },
);
