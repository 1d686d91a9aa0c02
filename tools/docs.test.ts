import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { generatedPages } from './generated.ts';

function stored(path: string): string {
  return readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
}

describe('generated pages say what the code says', () => {
  test.each(generatedPages)('$path', ({ path, render }) => {
    expect(stored(path), `${path} is stale: run npm run docs`).toBe(render());
  });
});

describe('generated pages', () => {
  test.each([
    ['adapters/mutants/README.md', ['Conforming implementations', 'https://github.com/']],
    ['docs/starrocks/releases.md', ['hint-lasts-seconds', 'starrocks-3.4']],
    ['docs/starrocks/profiles.md', ['checkerIntervalMs', '20,000', '**900,000**', 'without a field']],
    ['docs/reference/properties.md', ['WQ-1', 'SL-4', '(convention)', '#write-quorum', 'R03', 'S16']],
    ['docs/starrocksManual/views.md', ['ADMIN SHOW REPLICA STATUS', 'IsSetBadForce', 'releases', "SHOW PROC '/dbs'"]],
  ])('%s holds something of each kind', (path, words) => {
    const page = generatedPages.find((candidate) => candidate.path === path)?.render() ?? '';
    for (const word of words) expect(page).toContain(word);
  });
});
