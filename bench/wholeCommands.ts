import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { quote } from 'shell-quote';
import { UsageError } from '../cli/errors.ts';
import type { Report } from '../reports/report.ts';
import { commandsIn, thisClone, usageOf } from './usage.ts';

/** Which commands are timed, and how often. */
export interface CommandEffort {
  readonly repeats: number;
  /** Of each command; the default of `certify` when absent. */
  readonly runs?: number;
  /** A built clone of another commit, which runs the same commands. */
  readonly against?: string;
  /** The command line of the program that is judged over `stdio:`; the example in Python when absent. */
  readonly program?: string;
  /** The folder of a StarRocks frontend. It is judged once on each clock and once with shared data, for a fixed time, so its figure is the number of commands. */
  readonly frontend?: string;
  readonly onPhase: (phase: string) => void;
}

/** What a user waits for: a process from its start to its report. The times are medians. */
export interface CommandTime {
  readonly name: string;
  readonly wallS: number;
  /** Of all threads of the kit, without the program that it judges. */
  readonly processorS: number;
  readonly commands: number;
  /** Of the gate for snapshots: the jobs and the successful restores that it has checked. */
  readonly snapshots?: { readonly jobs: number; readonly restores: number };
}

interface Invocation {
  readonly name: string;
  readonly clone: string;
  readonly options?: readonly string[];
  /** Those that the process may use, as `taskset` names them. */
  readonly cores?: string;
  readonly countsSnapshots?: boolean;
}

/**
 * Times whole commands. They take turns, so that a slow minute of the machine is slow for all of them.
 *
 * @throws UsageError when the other clone is not built, or a command gives no certificate.
 */
export function commandTimes(effort: CommandEffort): readonly CommandTime[] {
  const invocations = invocationsOf(effort);
  const rounds = Array.from({ length: effort.repeats }, () => invocations.map((each) => timed(each, effort)));
  const medians = (rounds[0] ?? []).map((first) => {
    const same = rounds.flat().filter(({ name }) => name === first.name);
    const middle = (key: 'wallS' | 'processorS'): number => Math.round(100 * median(same.map((it) => it[key]))) / 100;
    return { ...first, wallS: middle('wallS'), processorS: middle('processorS') };
  });
  const gates = effort.frontend === undefined ? [] : gatesOn(effort.frontend);
  return [...medians, ...gates.map((gate) => timed(gate, { onPhase: effort.onPhase }))];
}

function gatesOn(frontend: string): readonly Invocation[] {
  const on = (clock: string) => [
    '--target',
    `frontend:${frontend}?clock=${clock}`,
    '--time',
    '5m',
    '--runs',
    'unlimited',
  ];
  return [
    ...['virtual', 'real'].map((clock) => ({ name: `frontend, ${clock} clock`, options: on(clock) })),
    { name: 'frontend, snapshots', options: [...on('virtual'), '--suite', 'snapshot,restore'], countsSnapshots: true },
  ].map((gate) => ({ ...gate, clone: thisClone }));
}

/** SJ-3 has one case for each new job, and RS-8 one for each restore of a whole snapshot. */
function snapshotsIn(file: string): Pick<CommandTime, 'snapshots'> {
  if (!existsSync(file)) return {};
  const { properties }: Report = JSON.parse(readFileSync(file, 'utf8'));
  const casesOf = (property: string): number => properties.find(({ id }) => id === property)?.exercised ?? 0;
  return { snapshots: { jobs: casesOf('SJ-3'), restores: casesOf('RS-8') } };
}

function invocationsOf({ against, program }: CommandEffort): readonly Invocation[] {
  if (against !== undefined && !existsSync(resolve(against, 'dist/cli/main.js')))
    throw new UsageError(`--against: run \`npm run build\` in ${against} first`);
  const example = quote(['python3', join(thisClone, 'examples/python/main.py')]);
  const suites = program === undefined ? 'replication' : 'replication,operations,balancing';
  const compared = [
    { name: 'certify', clone: thisClone },
    { name: 'over stdio', clone: thisClone, options: ['--target', `stdio:${program ?? example}`, '--suite', suites] },
  ];
  const pinned = [
    { name: 'certify, one core', clone: thisClone, cores: '0' },
    { name: 'certify, two cores', clone: thisClone, cores: '0,1' },
  ];
  return [
    ...compared.flatMap((own) => [
      own,
      ...(against === undefined ? [] : [{ ...own, name: `${own.name}, earlier`, clone: against }]),
    ]),
    ...(spawnSync('taskset', ['-c', '1', 'true']).status === 0 ? pinned : []),
  ];
}

function timed(
  { name, clone, options = [], cores, countsSnapshots }: Invocation,
  { runs, onPhase }: Pick<CommandEffort, 'runs' | 'onPhase'>,
): CommandTime {
  onPhase(name);
  const out = mkdtempSync(join(tmpdir(), 'tabletproof-bench-'));
  const size = runs === undefined ? [] : ['--runs', String(runs)];
  const certify = ['certify', ...options, ...size, '--out', join(out, 'report')];
  const { status, stdout, stderr, wallS, processorS } = usageOf(clone, certify, cores);
  const counts = countsSnapshots === true && snapshotsIn(join(out, 'report', 'report.json'));
  rmSync(out, { recursive: true, force: true });
  const commands = commandsIn(stdout ?? '');
  // Few runs leave something vacuous. But the time of a violation is mostly that of shrinking.
  if (commands === undefined || status === 1)
    throw new UsageError(`${name} cannot be timed, because it ended with exit code ${status}. ${stderr}`.trim());
  return { name, wallS, processorS, commands, ...counts };
}

/** The median; 0 of nothing. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((left, right) => left - right);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? 0;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? upper) + upper) / 2;
}
