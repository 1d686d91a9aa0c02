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

/** All blocks of commands of a page. */
export function blocksOf({ fences }: Page): readonly Shown[] {
  return fences.flatMap((fence, nth) => {
    if (fence.language !== 'sh') return [];
    const next = fences[nth + 1];
    return [{ ...fence, output: next?.language === 'text' && next.remark === '' ? next.text : '...' }];
  });
}

function isSlow({ remark }: Fence): boolean {
  return remark === 'slow';
}

/** The exit code that a block of commands names, or else 0. */
function exitCodeOf(commands: string): number {
  return Number(/# exit code (\d+)/.exec(commands)?.[1] ?? 0);
}

/** Named and not sampled, since pages differ much in cost, and a page that moves would change the sample. */
const ALWAYS_WHOLE = 'docs/triage.md';

/**
 * The blocks of a page that a test runs: all but those that need something that no test has.
 * Unless sweeps run whole, a page ends before its first slow block, as later blocks may need its files.
 */
export function commandsOf(page: Page): readonly Shown[] {
  const commands = blocksOf(page).filter(({ remark }) => !remark.startsWith('needs'));
  const isCut = !isWhole && page.path !== ALWAYS_WHOLE && commands.some(isSlow);
  return isCut ? commands.slice(0, commands.findIndex(isSlow)) : commands;
}

/** Runs a block of commands. It must end with the exit code that it names, or else with 0, and say what the page shows. */
export async function expectAsShown(sandbox: Sandbox, { text, remark, output }: Shown): Promise<void> {
  const { code, said } = remark === 'server' ? await sandbox.serve(text) : await sandbox.run(text);
  const wanted = remark === 'server' ? null : exitCodeOf(text);
  expect([code, firstDifference(output, withoutProgress(said))], said).toEqual([wanted, undefined]);
}

/**
 * Declares a test for each block of commands, in a folder that looks like a clone.
 *
 * @param isWanted which pages are looked at, by their paths.
 */
export function testCommands(isWanted: (path: string) => boolean): void {
  const wanted = pages.filter(({ path }) => isWanted(path));
  const shown = wanted.map((page) => ({ path: page.path, commands: commandsOf(page) }));
  let sandbox: Sandbox;
  beforeAll(async () => {
    sandbox = await openSandbox();
  });
  afterAll(() => sandbox.close());
  describe.each(shown.filter(({ commands }) => commands.length > 0))('$path', ({ commands }) => {
    afterAll(() => sandbox.stop());
    test.each(commands)('line $line: $text', (block) => expectAsShown(sandbox, block), 900_000);
  });
}
