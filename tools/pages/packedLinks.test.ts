import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { withPackedLinks } from '../build/packedLinks.ts';

test.each([
  '[the quickstart](quickstart.md#1-install)',
  '[a schema](../fixtures/schemas/compose.schema.json)',
  '[a list](../fixtures/deviations/starrocks-main.yaml)',
  '[the examples](../examples/)',
  '[the README](../README.md)',
  '[below](#limits)',
  '[Jepsen](https://jepsen.io)',
])('%s stays a link in the tarball', (link) => {
  expect(withPackedLinks(manifest.files, 'docs/tour.md', link)).toBe(link);
});

test.each([
  ['[`walk.ts`](../engine/scenarios/walk.ts)', '`engine/scenarios/walk.ts`'],
  ['[the engine](../engine/README.md#terms)', 'the engine (`engine/README.md` in the repository)'],
  [
    '[habits](../fixtures/deviations/habits/README.md)',
    'habits (`fixtures/deviations/habits/README.md` in the repository)',
  ],
])('%s becomes plain text, since the tarball lacks its file', (link, text) => {
  expect(withPackedLinks(manifest.files, 'docs/tour.md', `See ${link}.`)).toBe(`See ${text}.`);
});
