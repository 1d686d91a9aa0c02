/** `certify` on a target with its own kind of case. */

import type { Command } from 'commander';
import { type DatedList, isListed } from '../../engine/index.ts';
import {
  type CaseLimits,
  type CaseResult,
  caseLimits,
  emptyResult,
  type GivenLimits,
  type Shard,
} from '../../engine/search/index.ts';
import { distinctBy } from '../../model/util/lists.ts';
import { changePlaces, freeChangesName, includedChangeFiles } from '../../reports/cases/changes.ts';
import { promisesText } from '../../reports/cases/figures.ts';
import type { CaseKind, OpenCaseTarget, TargetChoices } from '../../reports/cases/kind.ts';
import { type CaseRecord, caseRecord } from '../../reports/cases/record.ts';
import { caseReport } from '../../reports/cases/report.ts';
import { caseDocument, casePlaces } from '../../reports/cases/view.ts';
import { writeDocument } from '../../reports/document/folder.ts';
import { historyPlace, openReport } from '../../reports/folders/report.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { LONGEST_TEXT, plain } from '../../reports/text.ts';
import type { BaselineOptions } from '../certifying/baseline.ts';
import { type DeviationOptions, givenDeviations, listOptions } from '../certifying/deviations.ts';
import { followSearch } from '../certifying/following.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { exits } from '../exits.ts';
import { untilInterrupt } from '../interrupt.ts';
import { expectOnly, UNLIMITED_RUNS } from '../options.ts';
import { SearchProgress } from '../progress.ts';
import { publishDocument } from '../publishing.ts';
import { formatPlaces, type ReportingOptions, reportingOptions } from '../reporting.ts';
import { shardPlaces } from '../sharding/files.ts';
import { searchTime } from '../timeBudget.ts';
import { datedList } from './deviations.ts';
import { lastViolations, searchAfter } from './history.ts';
import { type OldCases, oldCases } from './oldBugs.ts';
import { type Session, withSession } from './session.ts';
import { writeCaseShard } from './shards.ts';
import { type CaseTargetEntry, caseTargetFor, nameAfterScheme } from './targets.ts';
import { watchCases } from './watching.ts';

interface Options extends ReportingOptions, TargetChoices, DeviationOptions, BaselineOptions {
  readonly target: string;
  readonly seed: number;
  readonly runs: number;
  readonly shrink?: number | undefined;
  readonly time?: number | undefined;
  readonly shard?: Shard;
  readonly bail?: boolean;
  readonly history?: boolean;
  readonly list?: boolean;
  readonly listed?: DatedList | undefined;
}

interface Search extends Omit<Options, 'runs' | 'shrink' | 'time'> {
  readonly kind: CaseKind;
  readonly opened: OpenCaseTarget;
  readonly openedBaseline?: OpenCaseTarget | undefined;
  readonly old?: OldCases | undefined;
  readonly limits: CaseLimits;
}

const searchOptions = 'target baseline oldBugs seed runs shrink time shard bail list config history'.split(' ');

/** Searches, writes the report, and gives the exit code. */
export async function certifyCases(entry: CaseTargetEntry, command: Command, context: Context): Promise<number> {
  const startMs = performance.now();
  const { kind } = await entry.load();
  expectOnly(command, [...searchOptions, ...listOptions, ...reportingOptions, ...(kind.options ?? [])], entry.form);
  const named = command.opts<Options>();
  const options = { ...named, listed: datedList(givenDeviations(named), named.baseline, context) };
  const { out, bail, shard, listed } = options;
  const [name, baseline] = [nameAfterScheme(options.target, entry), baselineName(options, entry)];
  const isGiven = (option: string): boolean => (command.getOptionValueSource(option) ?? 'default') !== 'default';
  const choices = Object.fromEntries((kind.options ?? []).filter(isGiven).map((key) => [key, options[key]]));
  if (options.time === undefined && options.runs === UNLIMITED_RUNS)
    throw new UsageError('--runs unlimited needs --time');
  if (options.list)
    return withSession(kind, async ({ open }) =>
      list(await open(name, { ...choices, purpose: 'list' }), options, context),
    );
  const old = oldCases(kind, options, context);
  const places = [
    ...casePlaces,
    ...formatPlaces(options, context),
    ...shardPlaces(shard),
    historyPlace,
    ...changePlaces,
  ];
  using _folder = openReport(out, places, includedChangeFiles(options.target, out).keys());
  return await withSession(kind, async (session) => {
    if (!options.quiet) context.stderr.write(`starting ${plain(options.target)}\n`);
    const endMs = options.time && startMs + options.time;
    const opened = await session.open(name, {
      ...choices,
      purpose: 'search',
      out,
      hasList: listed !== undefined || options.writeDeviations !== undefined,
      hasBaseline: baseline !== undefined,
      bail,
      endMs,
      shard,
      seed: options.seed,
    });
    const openedBaseline =
      baseline === undefined ? undefined : await session.open(baseline, { ...choices, purpose: 'baseline' });
    if (!options.quiet) for (const line of forecastOf(opened)) context.stderr.write(`${plain(line, LONGEST_TEXT)}\n`);
    const runs = isGiven('runs') ? options.runs : undefined;
    const limits = limitsOf(opened, { runs, shrinkExecutions: options.shrink, timeLimitMs: options.time }, startMs);
    const given = { ...options, kind, opened, openedBaseline, old, limits };
    const record = await withChanges(await search(given, session, context), given, session, context);
    const setting = {
      out,
      listed,
      oldBugs: old?.resultsOf(record),
      complete: !session.signal.aborted,
      isPart: shard !== undefined,
    };
    const code = await publishDocument(caseDocument(caseReport(kind, record, setting)), options, context);
    if (session.signal.aborted) return code;
    old?.store(record, opened);
    const settings = { ...choices, jobs: undefined, runs: limits.runs, shrink: options.shrink };
    if (shard) writeCaseShard(out, shard, settings, record, listed?.list, context);
    return code;
  });
}

/** What another command may say of a search. All else is as the target has it by default. */
export interface Wishes extends Pick<Options, 'target' | 'out' | 'seed' | 'time'> {
  readonly runs: number | undefined;
  readonly choices: TargetChoices;
}

/** Opens a target and searches it as `certify` would, but shrinks nothing, and prints only its progress. */
export async function searchOn(kind: CaseKind, name: string, wishes: Wishes, session: Session, context: Context) {
  const { target, out, seed, runs, time, choices } = wishes;
  const startMs = performance.now();
  context.stderr.write(`starting ${plain(target)}\n`);
  const opened = await session.open(name, { ...choices, purpose: 'search', out, seed, endMs: time && startMs + time });
  const limits = limitsOf(opened, { runs, timeLimitMs: time }, startMs);
  const given = { ...wishes, format: 'table', history: false, kind, opened } as const;
  return search({ ...given, limits: { ...limits, shrinkExecutions: 0 } }, session, context);
}

/** Opens a target and searches one shard of it as `certify` would, and prints nothing. */
export async function searchShard(
  kind: CaseKind,
  name: string,
  wishes: Wishes & Pick<Options, 'shard' | 'shrink'>,
  session: Session,
  context: Context,
): Promise<CaseRecord> {
  const { target, out, seed, shard, runs, shrink, choices } = wishes;
  const opened = await session.open(name, { ...choices, purpose: 'search', out, seed, shard });
  const limits = limitsOf(opened, { runs, shrinkExecutions: shrink }, performance.now());
  const given = { target, out, seed, ...(shard && { shard }), format: 'table', quiet: true, kind, opened } as const;
  return search({ ...given, limits }, session, context);
}

function baselineName({ baseline }: Options, entry: CaseTargetEntry): string | undefined {
  if (baseline === undefined) return undefined;
  if (caseTargetFor(baseline) !== entry) throw new UsageError(`--baseline must be like the target: ${entry.form}`);
  return nameAfterScheme(baseline, entry);
}

/** The time limit is for the whole command, which began at `startMs`. */
function limitsOf({ defaults }: OpenCaseTarget, given: GivenLimits, startMs: number): CaseLimits {
  const limits = caseLimits(defaults, given);
  const timeLimitMs = searchTime('cases', limits.timeLimitMs, performance.now() - startMs);
  return { ...limits, runs: Math.min(limits.runs, UNLIMITED_RUNS), timeLimitMs };
}

async function search(given: Search, session: Session, context: Context): Promise<CaseRecord> {
  const { kind, opened, openedBaseline: baseline, limits, seed, bail, shard, listed } = given;
  const recorded = (result: CaseResult): CaseRecord => caseRecord(kind, opened, result, given);
  const warn = (line: string): void => void context.stderr.write(`${plain(line)}\n`);
  // A draft must list what the usual scenarios show.
  const remembers = given.history !== false && shard === undefined && given.writeDeviations === undefined;
  const canRun = (scenario: unknown): boolean => opened.canRun?.(scenario) !== false;
  const last = remembers ? lastViolations(kind, given.target, given.out, warn) : [];
  const earlier = [...last, ...(given.old?.cases ?? [])].filter(canRun);
  if (!last.every(canRun)) warn('not tried again: findings of the last run whose faults this one lacks');
  const { signal } = session;
  const interim = (soFar: CaseResult) =>
    caseDocument(caseReport(kind, recorded(soFar), { out: given.out, listed, complete: false }));
  const result = await followSearch(
    { signal, options: given, startMs: performance.now(), interim },
    context,
    (follower) => {
      const { begin, measured, update } = watchCases(kind, recorded, given.out, follower);
      return follower.progress.during(() =>
        searchAfter(earlier, opened, {
          ...{ ...limits, seed, shard, baseline, signal },
          // A draft must list all that fails, and a shard must not end for a finding that another has too.
          bail: bail ?? (limits.bail && shard === undefined && given.writeDeviations === undefined),
          isListed: listed && ((occurrence) => isListed(listed, occurrence)),
          onStored: given.old?.onStored,
          ...{ onCase: begin, onMeasured: measured, onProgress: update },
        }),
      );
    },
  );
  const interrupted = { fault: 'unable', message: 'the run was interrupted' };
  return recorded({ ...(result ?? emptyResult()), ...(signal.aborted && { interrupted }) });
}

/** What is known before the run to leave properties without a verdict, or faults untried. */
function forecastOf({ goals = [], properties, machineLimits = [] }: OpenCaseTarget): readonly string[] {
  const hindered = goals.filter(({ obstacle, isOptional }) => obstacle !== undefined && !isOptional);
  const undecided = [...Map.groupBy(hindered, ({ obstacle }) => obstacle)].map(([obstacle, alike]) => {
    const ids = new Set(alike.flatMap(({ decides }) => decides));
    const promises = promisesText(properties.filter(({ id }) => ids.has(id)));
    return `warning: ${promises} can fail in this run, but not pass: ${obstacle}`;
  });
  const untried = [...Map.groupBy(machineLimits, ({ remedy }) => remedy)].map(
    ([remedy, alike]) => `warning: this machine cannot try ${alike.map(({ what }) => what).join(', or ')}: ${remedy}`,
  );
  return [...undecided, ...untried];
}

function fixedScenariosOf(goals: OpenCaseTarget['goals'] = []): readonly { id: string; name: string }[] {
  const cases = goals.flatMap(({ obstacle, cases }) => (obstacle === undefined ? cases : []));
  return distinctBy(cases, ({ id }) => id);
}

/** Adds what the target proposes. The report is saved before the trials, which take a while and may be interrupted. */
async function withChanges(record: CaseRecord, given: Search, session: Session, context: Context): Promise<CaseRecord> {
  const { kind, opened, target, out, bail, shard, baseline } = given;
  if (opened.changesAfter === undefined || session.signal.aborted) return record;
  const progress = new SearchProgress(context.stderr, given);
  const request = { fileName: freeChangesName(target, out), onStep: (text: string) => progress.show(text) };
  const untried = { ...record, changes: await opened.changesAfter(record, { ...request, mayTry: false }) };
  if (bail || shard || baseline !== undefined || untried.changes.proposed.length === 0) return untried;
  writeDocument(caseDocument(caseReport(kind, untried, { out, listed: given.listed, complete: true })));
  const trying = opened.changesAfter(record, { ...request, mayTry: true }).then((changes) => ({ ...record, changes }));
  return progress.during(() => untilInterrupt(session.signal, trying, () => untried));
}

function list(target: OpenCaseTarget, { format }: Options, context: Context): number {
  const { notChecked = [] } = target;
  const properties = target.properties.map(({ id, title }) => ({ id, title }));
  const rows = [
    ...properties.map(({ id, title }) => [id, title]),
    ...notChecked.map(({ id, reason }) => [id, `not checked: ${reason}`]),
  ];
  const scenarios = fixedScenariosOf(target.goals);
  const onRequest = fixedScenariosOf(target.onRequest);
  const all = [...scenarios, ...onRequest];
  const document = {
    properties,
    ...(notChecked.length > 0 && { notChecked }),
    ...(scenarios.length > 0 && { scenarios: all.map(({ name }) => name), scenarioIds: all.map(({ id }) => id) }),
    ...(onRequest.length > 0 && { onRequest: onRequest.map(({ name }) => name) }),
  };
  const tableOf = (head: string, some: typeof scenarios) => {
    const cells = some.map(({ id, name }) => [id, name]);
    return cells.length === 0 ? [] : [alignedTable(['id', head], cells)];
  };
  const scenarioList = [
    ...tableOf('fixed scenario', scenarios),
    ...tableOf('fixed scenario that runs only with --scenario', onRequest),
  ];
  print(context, format, document, () => [alignedTable(['property', 'promise'], rows), ...scenarioList].join('\n\n'));
  return exits.conforms;
}
