import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../cli/errors.ts';
import { exits } from '../cli/exits.ts';
import { largePastes } from './pastes.ts';
import { median } from './rounds.ts';
import { thisClone, usageOf } from './usage.ts';

/** Medians of one command. */
interface Cost {
  readonly processorS: number;
  readonly peakMb: number;
}

/** What it costs to judge a paste, and to explain it. */
export interface PasteCost {
  readonly name: string;
  readonly certify: Cost;
  readonly explain: Cost;
}

/** Measures both commands in turn on each large paste. Throws a UsageError when one of them gives another verdict than it must. */
export function pasteCosts(bytes: number, repeats: number): readonly PasteCost[] {
  if (repeats === 0) return [];
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-bench-'));
  const path = join(folder, 'paste.txt');
  try {
    return largePastes.map(({ name, text }) => {
      writeFileSync(path, text(bytes));
      const rounds = Array.from({ length: repeats }, () => ({
        certify: costOf(['certify', '--target', `recording:${path}`, '--out', join(folder, 'report')], exits.unknown),
        explain: costOf(['explain', path], exits.violates),
      }));
      const middle = (command: 'certify' | 'explain'): Cost => ({
        processorS: median(rounds.map((round) => round[command].processorS)),
        peakMb: median(rounds.map((round) => round[command].peakMb)),
      });
      return { name, certify: middle('certify'), explain: middle('explain') };
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function costOf(args: readonly string[], expected: number): Cost {
  const { status, stderr, processorS, peakMb } = usageOf(thisClone, args);
  if (status === expected) return { processorS, peakMb };
  throw new UsageError(`${args[0]} cannot be timed on a paste, because it ended with exit code ${status}. ${stderr}`);
}
