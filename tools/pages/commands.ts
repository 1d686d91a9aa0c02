import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isWhole } from '../../adapters/testing/effort.ts';
import { withoutProgress } from '../../cli/testing/judging.ts';
import type { Fence } from './markdown.ts';
import { firstDifference } from './output.ts';
import { type Page, pages } from './pages.ts';
import { openSandbox, type Sandbox } from './sandbox.ts';

/** Commands that a page shows, with the output below them. */
interface Shown extends Fence {
  readonly output: string;
}

/** What can be run of a page: all but what needs something that no test has. */
export function commandsOf({ fences }: Page): readonly Shown[] {
  return fences.flatMap((fence, nth) => {
    if (fence.language !== 'sh' || fence.remark.startsWith('needs')) return [];
    const next = fences[nth + 1];
    return [{ ...fence, output: next?.language === 'text' && next.remark === '' ? next.text : '...' }];
  });
}

function isSlow({ remark }: Fence): boolean {
  return remark === 'slow';
}

/** The exit code that a block of commands names, or else 0. */
export function exitCodeOf(commands: string): number {
  return Number(/# exit code (\d+)/.exec(commands)?.[1] ?? 0);
}

/** Named and not sampled, since pages differ much in cost, and a page that moves would change the sample. */
const ALWAYS_WHOLE = 'docs/triage.md';

/** Unless sweeps run whole, the other pages end before their first slow block, as later blocks may need its files. */
function sampleOfCommands(wanted: readonly Page[]): readonly { path: string; commands: readonly Shown[] }[] {
  return wanted.map((page) => {
    const commands = commandsOf(page);
    const isCut = !isWhole && page.path !== ALWAYS_WHOLE && commands.some(isSlow);
    return { path: page.path, commands: isCut ? commands.slice(0, commands.findIndex(isSlow)) : commands };
  });
}

/**
 * Declares a test for each block of commands: it must end with the exit code that it names, or else with 0, and say what the page shows.
 *
 * @param isWanted which pages are looked at, by their paths.
 */
export function testCommands(isWanted: (path: string) => boolean): void {
  const wanted = pages.filter(({ path }) => isWanted(path));
  const shown = sampleOfCommands(wanted);
  let sandbox: Sandbox;
  beforeAll(async () => {
    sandbox = await openSandbox();
  });
  afterAll(() => sandbox.close());
  describe.each(shown.filter(({ commands }) => commands.length > 0))('$path', ({ commands }) => {
    afterAll(() => sandbox.stop());
    test.each(commands)(
      'line $line: $text',
      async ({ text, remark, output }) => {
        const { code, said } = remark === 'server' ? await sandbox.serve(text) : await sandbox.run(text);
        const wanted = remark === 'server' ? null : exitCodeOf(text);
        expect([code, firstDifference(output, withoutProgress(said))], said).toEqual([wanted, undefined]);
      },
      900_000,
    );
  });
}
