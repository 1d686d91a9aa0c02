import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { UsageError } from '../cli/errors.ts';
import { GIB } from '../extensions/simulation/supervisor/memory.ts';
import { alignedTable, numeric } from '../reports/formats/alignedTable.ts';
import { ProcessTree } from './processTree.ts';
import { commandsIn, thisClone } from './usage.ts';

/** What one run of a gate on a stepped frontend has checked and cost. */
export interface GateCost {
  /** The time that it was given. */
  readonly seconds: number;
  readonly cores: number;
  readonly exitCode: number | null;
  readonly commands: number;
  /** Of all processes together. */
  readonly peakGib: number;
  /** Of all processes together. */
  readonly processorS: number;
  /** The part of that which the kit's own process took, from 0 to 1. The simulated backends run there too. */
  readonly kitShare: number;
}

const SAMPLE_MS = 1_000;

/** Which gate is measured. */
export interface Gate {
  /** A folder, perhaps with parameters of the target. */
  readonly frontend: string;
  readonly seconds: number;
  /** As for `--suite`. */
  readonly suite?: string | undefined;
  /** With another frontend, the gate is `compare` against that one. */
  readonly base?: string | undefined;
}

/** The kit's arguments for a gate. */
export function gateArguments({ frontend, seconds, suite, base }: Gate): readonly string[] {
  const target = (folder: string): string => `frontend:${folder}${folder.includes('?') ? '&' : '?'}clock=virtual`;
  return [
    ...(base === undefined ? ['certify', '--runs', 'unlimited'] : ['compare', '--base', target(base)]),
    ...['--target', target(frontend), '--time', `${seconds}s`],
    ...(suite === undefined ? [] : ['--suite', suite]),
  ];
}

/**
 * Checks a frontend as a gate does, with all that is on by default.
 * @throws UsageError when that gives no certificate, or the system is not Linux.
 */
export async function gateCost(gate: Gate, clone = thisClone): Promise<GateCost> {
  if (process.platform !== 'linux') throw new UsageError('--gate reads /proc, so it needs Linux');
  const out = mkdtempSync(join(tmpdir(), 'tabletproof-bench-'));
  const kit = spawn(process.execPath, [
    resolve(clone, 'dist/cli/main.js'),
    ...gateArguments(gate),
    '--out',
    join(out, 'report'),
  ]);
  const tree = new ProcessTree(kit.pid ?? 0);
  const sampling = setInterval(() => tree.sample(), SAMPLE_MS);
  const [stdout, stderr] = await Promise.all([text(kit.stdout), text(kit.stderr), once(kit, 'close')]).finally(() => {
    clearInterval(sampling);
    rmSync(out, { recursive: true, force: true });
  });
  const [commands, { exitCode }] = [commandsIn(stdout), kit];
  if (commands === undefined) throw new UsageError(`the gate ended with exit code ${exitCode}. ${stderr}`.trim());
  const usage = { peakGib: tree.peakBytes / GIB, processorS: tree.totalS, kitShare: tree.ownS / tree.totalS };
  return { seconds: gate.seconds, cores: availableParallelism(), exitCode, commands, ...usage };
}

/** The figures as a table for a terminal. */
export function gateTable({ seconds, cores, exitCode, commands, peakGib, processorS, kitShare }: GateCost): string {
  const table = alignedTable(
    ['figure', ...numeric('is')],
    [
      ['commands', String(commands)],
      ['peak memory of all processes, GiB', peakGib.toFixed(2)],
      ["the kit's share of processor time, %", (100 * kitShare).toFixed(1)],
    ],
  );
  return `time ${seconds} s, cores ${cores}, processor time ${processorS.toFixed(0)} s, exit code ${exitCode}\n\n${table}`;
}
