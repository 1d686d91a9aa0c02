import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Report } from '../reports/report.ts';
import { thisClone, usageOf } from './usage.ts';

/** How many operations `certify` checks on the real backends of a folder in this time. */
export function backendRate(folder: string, seconds: number, seed: number) {
  const scratch = mkdtempSync(join(tmpdir(), 'tabletproof-bench-'));
  try {
    const options = {
      target: `backend:${folder}`,
      time: `${seconds}s`,
      seed,
      format: 'json',
      out: join(scratch, 'report'),
    };
    const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const { stdout, stderr, wallS } = usageOf(thisClone, ['certify', ...words]);
    if (!stdout) throw new Error(stderr?.trim());
    const { commands, verdict, remarks = [] }: Report = JSON.parse(stdout);
    return { operations: commands, seconds: Math.round(wallS), verdict, remarks };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
