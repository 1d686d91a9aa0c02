import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../cli/errors.ts';
import { exits } from '../cli/exits.ts';
import { countOf, grouped } from '../model/util/lists.ts';
import { alignedTable, numeric } from '../reports/formats/alignedTable.ts';

/** The ways to look for a bug: by search alone, or with the fixtures of fixed bugs first. */
export const ways = ['compare', 'certify', 'compare+fixtures', 'certify+fixtures'] as const;
export type Way = (typeof ways)[number];

/** The unchanged frontend, and the class whose builds need shared data. */
const names = { base: 'main', snapshots: 'snapshots' };

/** What is scored. */
export interface Scoring {
  /** Holds the frontend `main`, and each with a bug as `CLASS/NAME`. */
  readonly folder: string;
  readonly ways: readonly Way[];
  /** Further options of both commands, such as their time. */
  readonly options: readonly string[];
  /** Gets a report for each build and way. */
  readonly out: string;
}

/** One run of the kit on one build. */
export interface Attempt {
  readonly class: string;
  readonly build: string;
  readonly way: Way;
  readonly result: 'found' | 'missed' | 'no verdict';
  readonly seconds: number;
}

/** Runs the kit with these arguments. */
export type RunKit = (args: readonly string[]) => { readonly status: number | null; readonly wallS: number };

/**
 * Tries each way on each build, one after the other.
 * @throws UsageError if the folder is not laid out so, or `certify` fails the unchanged frontend, which would count as every bug
 */
export function* attempts(scoring: Scoring, run: RunKit): Generator<Attempt> {
  const builds = buildsIn(scoring.folder);
  for (const way of scoring.ways) {
    const modes = way.startsWith('certify') ? new Set(builds.map(([group]) => group === names.snapshots)) : [];
    for (const hasSharedData of modes)
      if (run(argumentsFor(scoring, way, names.base, hasSharedData)).status === exits.violates)
        throw new UsageError(
          `${way} fails ${names.base} itself, so it would prove nothing: see ${join(scoring.out, way, names.base)}`,
        );
    for (const [group, build] of builds) {
      const { status, wallS } = run(argumentsFor(scoring, way, join(group, build), group === names.snapshots));
      yield { class: group, build, way, result: resultOf(status), seconds: Math.round(wallS) };
    }
  }
}

/** How many builds of each class each way has found. */
export function scoreTable(all: readonly Attempt[]): string {
  const tried = ways.filter((way) => all.some((each) => each.way === way));
  const rows = [...grouped(all, (each) => each.class), ['all', all] as const].map(([name, own]) => [
    name,
    String(own.length / tried.length),
    ...tried.map((way) => String(countOf(own, (each) => each.way === way && each.result === 'found'))),
  ]);
  return alignedTable(['class', ...numeric('builds', ...tried)], rows);
}

function buildsIn(folder: string): readonly (readonly [group: string, build: string])[] {
  const layout = `it must hold the unchanged frontend as ${names.base}, and each with a bug as CLASS/NAME`;
  if (!existsSync(join(folder, names.base, 'lib')))
    throw new UsageError(`${folder} has no ${names.base}/lib: ${layout}`);
  const groups = foldersIn(folder).filter((name) => name !== names.base);
  const builds = groups.flatMap((group) => foldersIn(join(folder, group)).map((build) => [group, build] as const));
  const stray = builds.find((path) => !existsSync(join(folder, ...path, 'lib')));
  if (builds.length > 0 && stray === undefined) return builds;
  throw new UsageError(
    `${folder} has no frontend ${stray === undefined ? 'with a bug' : `at ${join(...stray)}`}: ${layout}`,
  );
}

function foldersIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.') && statSync(join(folder, name)).isDirectory())
    .sort();
}

function argumentsFor(
  { folder, options, out }: Scoring,
  way: Way,
  build: string,
  hasSharedData: boolean,
): readonly string[] {
  const frontend = (path: string): string => `frontend:${join(folder, path)}?clock=virtual`;
  return [
    ...(way.startsWith('compare')
      ? ['compare', '--base', frontend(names.base), '--no-confirm']
      : ['certify', '--no-history']),
    ...['--target', frontend(build), '--out', join(out, way, build), '--bail', '--shrink', '0', ...options],
    ...['--suite', hasSharedData ? 'snapshot,restore' : 'replication,operations,balancing'],
    ...(way.endsWith('fixtures') ? [] : ['--no-fixed-bugs']),
  ];
}

function resultOf(status: number | null): Attempt['result'] {
  if (status === exits.violates || status === exits.changed) return 'found';
  return status === exits.conforms ? 'missed' : 'no verdict';
}
