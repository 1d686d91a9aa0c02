import { appendFileSync } from 'node:fs';
import { messageOf } from '../fixtures/errors.ts';
import type { JobReport } from '../reports/formats/github.ts';
import type { Io } from './context.ts';

/** Whether the kit runs in a job of GitHub Actions. */
export function isOnGitHub({ env }: Io): boolean {
  return env.GITHUB_ACTIONS === 'true';
}

/** Annotates the job, and adds to its summary. The runner reads standard error too, which leaves standard output to `--format json`. */
export function tellGitHub({ annotations, summary }: JobReport, { stderr, env }: Io): void {
  for (const line of annotations) stderr.write(`${line}\n`);
  try {
    if (env.GITHUB_STEP_SUMMARY) appendFileSync(env.GITHUB_STEP_SUMMARY, summary);
  } catch (error) {
    stderr.write(`the job summary was not written: ${messageOf(error)}\n`);
  }
}
