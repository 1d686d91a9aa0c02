import { join } from 'node:path';
import type { Command } from 'commander';
import { TargetError } from '../../../../adapters/adapter.ts';
import type { ReportingOptions } from '../../../../cli/certifying/publish.ts';
import { type Context, print } from '../../../../cli/context.ts';
import { UsageError } from '../../../../cli/errors.ts';
import { exitOf, exits } from '../../../../cli/exits.ts';
import { isOnGitHub, tellGitHub } from '../../../../cli/github.ts';
import { progressLine } from '../../../../cli/progress.ts';
import { alignedTable } from '../../../../cli/table.ts';
import { expectReportFolder, replaceReport } from '../../../../reports/folder.ts';
import { plain } from '../../../../reports/text.ts';
import { knownBackendBugs } from '../fixture.ts';
import { backendProperties } from '../properties/index.ts';
import { backendFiles, backendJobReport, findingText, propertyHeads, propertyRows } from '../reports/files.ts';
import { type BackendReport, backendReport } from '../reports/report.ts';
import { presentBugs } from '../search/known.ts';
import { type BackendResult, backendResultOf, searchBackends } from '../search/search.ts';
import { openBackends } from './open.ts';

/** The options of `certify` that mean something for backends. */
export interface BackendOptions extends ReportingOptions {
  readonly target: string;
  readonly seed: number;
  readonly runs: number;
  readonly shrink: number;
  readonly time?: number | undefined;
  readonly bail?: boolean;
  readonly list?: boolean;
  readonly deviations?: string;
}

const taken =
  'target seed runs shrink time bail list deviations out format reporter quiet verbose config history'.split(' ');
/** The operations under way must end, and the report be written. */
const CLOSING_SHARE = 0.04;

/** @throws UsageError for an option on the command line that is not one of these */
export function expectOnly(command: Command, names: readonly string[]): void {
  const isStray = (name: string): boolean => command.getOptionValueSource(name) === 'cli' && !names.includes(name);
  const stray = command.options.find((each) => isStray(each.attributeName()));
  if (stray !== undefined) throw new UsageError(`leave out ${stray.long}: it has no effect on backend:FOLDER`);
}

/** `certify --target backend:FOLDER`. Gives the exit code. */
export async function certifyBackends(options: BackendOptions, command: Command, context: Context): Promise<number> {
  expectOnly(command, taken);
  const lacking = options.reporter?.find((name) => ['sarif', 'badge', 'itf'].includes(name));
  if (lacking) throw new UsageError(`backend:FOLDER has no reporter ${lacking}`);
  if ((options.deviations ?? 'none') !== 'none') throw new UsageError('backend:FOLDER takes only --deviations none');
  if (options.time === undefined && !Number.isFinite(options.runs))
    throw new UsageError('--runs unlimited needs --time');
  if (options.list) return list(options, context);
  const hasRuns = command.getOptionValueSource('runs') !== 'default';
  const all = await search({ ...options, runs: hasRuns ? options.runs : Number.POSITIVE_INFINITY }, context);
  if (options.reporter?.includes('github') ?? isOnGitHub(context)) tellGitHub(backendJobReport(all), context);
  const counterexamples = all.report.counterexamples.map((each) => ({ ...each, path: join(options.out, each.path) }));
  print(context, options.format, { ...all.report, counterexamples }, () => certificateText(all, options));
  return exitOf(all.report.verdict);
}

function list({ format }: BackendOptions, context: Context): number {
  const properties = backendProperties.map(({ id, title }) => ({ id, title }));
  print(context, format, { properties }, () => alignedTable(['property', 'promise'], properties.map(Object.values)));
  return exits.conforms;
}

async function search(options: BackendOptions, { stderr }: Context): Promise<BackendReport> {
  const { target, out, time = Number.POSITIVE_INFINITY } = options;
  const startMs = performance.now();
  expectReportFolder(out);
  const group = openBackends(target, out);
  const progress = progressLine(stderr);
  const write = (result: BackendResult, complete: boolean): BackendReport => {
    const all = backendReport(result, { ...options, version: group.version, complete });
    replaceReport(out, backendFiles(all), complete);
    return all;
  };
  try {
    if (!options.quiet) stderr.write(`starting ${target}\n`);
    const result = await searchBackends({
      ...{
        ...options,
        group,
        known: options.deviations === 'none' ? [] : await presentBugs(group, knownBackendBugs()),
      },
      shrinkExecutions: options.shrink,
      timeLimitMs: time * (1 - CLOSING_SHARE) - (performance.now() - startMs),
      onProgress: (soFar) =>
        progress.show(`operations: ${soFar.steps}, findings: ${write(backendResultOf(soFar), false).told.length}`),
    });
    if (result.runs === 0 && result.interrupted) throw new TargetError('unable', result.interrupted.message);
    return write(result, true);
  } finally {
    progress.clear();
    await group.close();
  }
}

function certificateText(all: BackendReport, { quiet, verbose, out }: BackendOptions): string {
  if (quiet) return plain(all.verdict);
  const findings = all.told.map((each) =>
    verbose || each.standing === 'violation' ? findingText(each) : plain(each.heading),
  );
  const scope = `${plain(all.extent)}\nreport: ${join(out, 'report.html')}`;
  return [...findings, alignedTable(propertyHeads, propertyRows(all)), scope, plain(all.verdict)].join('\n\n');
}
