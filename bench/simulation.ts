/** How fast a driver runs in the simulation, beside the same driver on real processes. */

import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exits } from '../cli/exits.ts';
import { thisClone, usageOf } from './usage.ts';

interface Cost {
  readonly scenarios: number;
  readonly wallS: number;
  /** Of the kit's process. That includes simulated servers, but not real ones. */
  readonly processorS: number;
  readonly peakMb: number;
}

/** The parts of `report.json` that are read. */
interface Report {
  readonly recorded: { readonly totals: { readonly scenarios: number } };
}

export interface SimulationCost {
  /** With a tenth of the random scenarios. */
  readonly short: Cost;
  readonly long: Cost;
  readonly real: Cost;
}

interface Effort {
  readonly runs: number;
  readonly realSeconds: number;
  readonly seed: number;
}

function costOf(driver: string, options: readonly (string | number)[]): Cost {
  using out = mkdtempDisposableSync(join(tmpdir(), 'tabletproof-bench-'));
  const args = ['certify', '--target', `system:${driver}`, '--out', out.path, ...options.map(String)];
  const { status, stdout, stderr, wallS, processorS, peakMb } = usageOf(thisClone, args);
  // A run that was cut short has no verdict. One with a finding has spent its time on shrinking.
  if (status !== exits.conforms && status !== exits.unknown)
    throw new Error(`the driver must pass:\n${stdout}${stderr}`);
  const { recorded }: Report = JSON.parse(readFileSync(join(out.path, 'report.json'), 'utf8'));
  if (recorded.totals.scenarios === 0) throw new Error(`no scenario has run:\n${stdout}${stderr}`);
  return { scenarios: recorded.totals.scenarios, wallS, processorS, peakMb };
}

export function simulationCost(driver: string, { runs, realSeconds, seed }: Effort): SimulationCost {
  const simulated = (count: number): Cost =>
    costOf(driver, ['--simulate', '--seed', seed, '--runs', count, '--time', '24h']);
  return {
    short: simulated(Math.ceil(runs / 10)),
    long: simulated(runs),
    real: costOf(driver, ['--seed', seed, '--time', `${realSeconds}s`]),
  };
}

export function simulationTable({ short, long, real }: SimulationCost): string {
  const row = (name: string, { scenarios, wallS, processorS, peakMb }: Cost): string =>
    `${name}: ${scenarios} scenarios in ${wallS.toFixed(1)} s, ${processorS.toFixed(1)} processor seconds, ${Math.round(peakMb)} MB`;
  const warm = (long.scenarios - short.scenarios) / (long.processorS - short.processorS);
  const times = long.scenarios / long.wallS / (real.scenarios / real.wallS);
  return [
    row('simulated', short),
    row('simulated', long),
    row('real', real),
    `${(long.scenarios / long.processorS).toFixed(1)} scenarios in a processor second, and ${warm.toFixed(1)} once warm`,
    `${Math.round(times)} times the rate on real processes`,
  ].join('\n');
}
