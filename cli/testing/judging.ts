import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../program.ts';

/** What a command line said and how it ended. */
export interface Said {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/**
 * Runs a command line in this process.
 *
 * @param now what it takes for the time of day; the real one when absent.
 */
export async function tabletproof(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  now: () => Date = () => new Date(),
): Promise<Said> {
  let out = '';
  let err = '';
  const code = await run([...args], {
    stdout: { write: (text) => (out += text) },
    stderr: { write: (text) => (err += text) },
    env: { PATH: process.env.PATH, ...env },
    now,
  });
  return { code, out, err: withoutProgress(err) };
}

/** Leaves out the lines that only a slow machine prints. */
export function withoutProgress(text: string): string {
  return text.replace(/^\d+ s: .*\n/gm, '');
}

/** Joins the lines that were broken to fit a terminal. */
export function unwrapped(said: Said): Said {
  return { ...said, out: said.out.replace(/(?: \\)?\n +/g, ' ') };
}

/** Certifies a target; the report is written and removed, and what was printed is unwrapped. */
export async function certify(
  target: string,
  more: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
): Promise<Said> {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-target-'));
  try {
    return unwrapped(await tabletproof(['certify', '--target', target, '--out', join(folder, 'report'), ...more], env));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
