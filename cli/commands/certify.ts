import type { Command } from 'commander';
import {
  type CampaignResult,
  drawableSuites,
  isSharedDataSuite,
  releaseOf,
  suitesForTarget,
} from '../../engine/index.ts';
import { inSuites } from '../../properties/catalog.ts';
import type { Suite } from '../../properties/questions/index.ts';
import { holdsHistories } from '../../reports/cases/histories.ts';
import type { TargetChoices } from '../../reports/cases/kind.ts';
import { remarkLines } from '../../reports/extent.ts';
import type { NamedTarget } from '../../reports/namedTarget.ts';
import { scenarioReader, writeOldBugs } from '../../reports/oldBugs/scenarios.ts';
import { withNemesis } from '../cases/nemesis.ts';
import { withScenario } from '../cases/scenarioOption.ts';
import { withSimulate } from '../cases/simulate.ts';
import { caseTargetFor } from '../cases/targets.ts';
import { type BaselineOptions, givenOldBugs, openWithBaseline, withBaseline } from '../certifying/baseline.ts';
import { withConfigFile } from '../certifying/configFile.ts';
import {
  draftingFor,
  expectWritable,
  givenDeviations,
  knowledgeOf,
  leavingOut,
  promisedBy,
  withDeviations,
} from '../certifying/deviations.ts';
import { evidenceOf } from '../certifying/evidence.ts';
import { followSearch } from '../certifying/following.ts';
import { type JudgeOptions, judge, withRemarks } from '../certifying/judge.ts';
import { type Listing, listingFor } from '../certifying/knownBugs.ts';
import { forecastLines, printListing } from '../certifying/listing.ts';
import { openCampaignReport, writesLogs } from '../certifying/openReport.ts';
import { interimDocument, publish } from '../certifying/publish.ts';
import { startRecorder } from '../certifying/recorder.ts';
import { runsFor } from '../certifying/runs.ts';
import type { Context } from '../context.ts';
import { type CustomOptions, loadCustomProperties, withCustomProperties } from '../customProperties.ts';
import { UsageError } from '../errors.ts';
import { exits } from '../exits.ts';
import { interruptible } from '../interrupt.ts';
import { withDrawing, withProfile, withTarget, withTime } from '../options.ts';
import { publishDocument } from '../publishing.ts';
import { type ReportingOptions, withReporting } from '../reporting.ts';
import {
  expectInspectable,
  judgedIn,
  narrowed,
  type SelectOptions,
  takesAnySuite,
  uncheckedCustomLines,
  withSelection,
} from '../selecting.ts';
import { removeCheckpoint } from '../sharding/checkpoints.ts';
import {
  type Division,
  type DivisionOptions,
  divisionOf,
  withDivision,
  withOtherFrontends,
} from '../sharding/division.ts';
import { termsOf } from '../sharding/terms.ts';
import { corePromises, diskFaultsNamed } from '../targets/diskFaults.ts';
import { openTarget, parseTarget } from '../targets/registry.ts';
import type { OpenTarget, TargetSpec, TargetWishes } from '../targets/target.ts';
import { type TargetOptions, wishesOf } from '../targets/wishes.ts';
import type { OtherFrontends } from '../threads/otherFrontends.ts';
import { timeBudget } from '../timeBudget.ts';
import { withGroupedHelp } from './certifyHelp.ts';

type CertifyOptions = ReportingOptions &
  TargetOptions &
  BaselineOptions &
  JudgeOptions &
  DivisionOptions &
  CustomOptions &
  SelectOptions &
  Pick<TargetChoices, 'nemesis'> &
  Pick<TargetWishes, 'diskFaults'> & { readonly list?: true };

/** `certify`: judges a target, writes a report and says whether it conforms. */
export function defineCertify(command: Command, context: Context): void {
  withGroupedHelp(withCertifyOptions(command)).action(async (options: CertifyOptions) => {
    expectWritable(options);
    expectWholeSearch(options);
    const entry = caseTargetFor(options.target);
    if (entry !== undefined) {
      const { certifyCases } = await import('../cases/certify.ts');
      return context.exitWith(await certifyCases(entry, command, context));
    }
    const [, recording] = /^recording:(.+)/s.exec(options.target) ?? [];
    if (recording !== undefined && (await holdsHistories(recording))) {
      const { certifyHistories } = await import('../systems/recording.ts');
      return context.exitWith(await certifyHistories(recording, command, context));
    }
    const isGiven = (option: string): boolean => (command.getOptionValueSource(option) ?? 'default') !== 'default';
    // A file of deviations may name another profile.
    const profile = options.deviations === undefined ? options.profile : undefined;
    const custom = await loadCustomProperties(options);
    const spec = parseTarget(options.target, context.env);
    const time = options.time ?? (isGiven('runs') ? undefined : spec.usualTimeMs);
    const chosen = { ...options, ...(time !== undefined && { time }), ...diskFaultOptions(options, spec), custom };
    context.exitWith(await certify(narrowed(chosen, profile), isGiven, context));
  });
}

/** With `--nemesis`, StarRocks gets scenarios of their own, which the core promises check. A configuration file may name it for another target. */
function diskFaultOptions({ nemesis, property, clause }: CertifyOptions, spec: TargetSpec): Partial<CertifyOptions> {
  const diskFaults = spec.diskFaults && diskFaultsNamed(nemesis, spec.diskFaults);
  if (diskFaults === undefined) return {};
  if (clause !== undefined || property?.some((id) => !corePromises.includes(id)))
    throw new UsageError(`with --nemesis, only ${corePromises.join(', ')} are checked on this target`);
  return { diskFaults, property: property ?? corePromises };
}

/** Adds the options of `certify`, which are also the keys of the configuration file. */
export function withCertifyOptions(command: Command): Command {
  withDeviations(withDivision(withTime(withSelection(withDrawing(withProfile(withTarget(command)))))));
  withConfigFile(withCustomProperties(withBaseline(command)))
    .option('--list', 'say what would be checked on this target, and why the rest would not; run no scenario')
    .option('--bail', 'end the search at the first finding that is not a known deviation')
    .option('--no-history', 'do not try the findings of earlier runs first')
    .option('--no-fixed-bugs', 'on a frontend, do not replay the fixtures of fixed StarRocks bugs first');
  return withReporting(withScenario(withSimulate(withNemesis(command))));
}

async function certify(given: CertifyOptions, isGiven: (option: string) => boolean, context: Context): Promise<number> {
  const startMs = performance.now();
  const spec = parseTarget(given.target, context.env);
  using folder = given.list ? undefined : openCampaignReport(spec, given, context);
  const oldBugs = givenOldBugs(given, scenarioReader, context);
  const listed = givenDeviations(given, given.profile.name);
  const promised = promisedBy(listed, given, isGiven('profile'));
  const listener = folder && spec.isRecorded ? startRecorder(folder.scratch()) : undefined;
  const note = (line: string): void => void context.stderr.write(`${line}\n`);
  const listening = listener === undefined ? {} : { onAnswer: listener.onAnswer };
  const isProfileGiven = isGiven('profile') || listed !== undefined || spec.picksDeviations === true;
  const known = {
    isProfileGiven,
    release: releaseOf(listed?.deviations ?? [])?.name,
    hasSharedData: given.suite.every(isSharedDataSuite),
    search: { jobs: given.jobs },
    only: given.only,
    diskFaults: given.diskFaults,
    tell: note,
    terminal: context.stderr,
    endMs: startMs + (timeBudget(given.time, 0, true).timeLimitMs ?? Number.POSITIVE_INFINITY),
    ...listening,
    ...(folder && writesLogs(spec.name) && { logFolder: folder.path }),
  };
  const wishes = { ...(await wishesOf(given, context.env)), ...known };
  try {
    const target = await (given.baseline === undefined
      ? openTarget(spec, promised.profile, given.allowDestructive === true, wishes)
      : openWithBaseline(given.baseline, promised, wishes, context.env));
    const certifyOn = async (signal: AbortSignal): Promise<number> => {
      // What a stepped target has shown can be had again.
      const recorder = target.adapter.stepping === undefined ? listener : undefined;
      expectInspectable(given, target.adapter);
      const isChosen = isGiven('suite') || !takesAnySuite(given);
      const wanted = suitesForTarget(target.adapter, given.suite, isGiven('suite'));
      const suite = isChosen ? wanted : possibleSuites(wanted, target);
      const left = leftOutOf(wanted, suite, target);
      const { runs, ...fromList } =
        target.recording === undefined ? runsFor(given, target.adapter, isGiven) : { runs: given.runs };
      const options = { ...promised, suite, runs };
      if (given.list) {
        for (const line of remarkLines(left)) note(line);
        printListing(target, options, given.format, context);
        return exits.conforms;
      }
      uncheckedCustomLines(suite, options).forEach(note);
      if (!given.quiet) forecastLines(target, inSuites(judgedIn(suite, options), suite)).forEach(note);
      const named = namedTarget(spec, target, options);
      const interim = (result: CampaignResult) => {
        recorder?.flush();
        return interimDocument({ result, named, recording: recorder?.path }, options.out);
      };
      let division: Division | undefined;
      const judged = await followSearch({ signal, options, startMs, interim }, context, (follower) =>
        withOtherFrontends(spec, target, options, context, async (others) => {
          const searched = { spec, target, recorder, follower, startMs, oldBugs, others };
          const ended = await search(searched, await listingFor(target, listed, options), options, context);
          division = ended.division;
          return ended.judged;
        }),
      );
      if (judged === undefined) return exits.interrupted;
      if (signal.aborted) return await publishDocument(interim(judged), options, context);
      const result = { ...judged, ...left, ...fromList };
      const told = {
        custom: options.custom,
        evidence: await evidenceOf(result, target, recorder, context),
        inForce: target.adapter.inForce ?? options.profile,
      };
      const code = await publish(
        { result, named, recording: recorder?.path, ...told },
        { ...options, drafting: draftingFor(target) },
        context,
      );
      if (given.oldBugs !== undefined) writeOldBugs(given.oldBugs, result);
      division?.finish();
      return code;
    };
    // After Ctrl-C the process ends as soon as this has, so it must leave nothing for later.
    return await interruptible((signal) => certifyOn(signal).finally(() => target.close().finally(listener?.close)));
  } finally {
    listener?.close();
  }
}

/** The target of a search, and what the search is told of the run so far. */
type Searched = Omit<Parameters<typeof judge>[2], 'division' | 'knowledge' | 'remarks'> & {
  readonly spec: TargetSpec;
  readonly target: OpenTarget;
  /** They serve one search. */
  readonly others?: OtherFrontends | undefined;
};

/** Judges the target by a list, and once more if that list has excused a bug which the target lacks. */
async function search(
  { others, ...searched }: Searched,
  { deviations, remarks, review, ...binding }: Listing,
  options: CertifyOptions,
  context: Context,
): Promise<{ readonly judged: CampaignResult; readonly division: Division }> {
  const { spec, target } = searched;
  if (!options.quiet) for (const remark of remarks) context.stderr.write(`${remark}\n`);
  const now = context.now?.() ?? new Date();
  const knowledge = knowledgeOf(leavingOut(deviations, options), target.adapter.capabilities, now);
  const division = divisionOf(spec, target, { ...options, others, terms: termsOf(options, deviations) }, context);
  const judged = await judge(
    target,
    { ...options, ...binding },
    { ...searched, division, knowledge, remarks },
    context,
  );
  const { corrected, remarks: undecided = [] } = (await review?.(judged)) ?? {};
  if (!options.quiet) for (const remark of undecided) context.stderr.write(`${remark}\n`);
  if (corrected === undefined)
    return { judged: withRemarks(judged, [...(judged.remarks ?? []), ...undecided]), division };
  removeCheckpoint(options.out);
  if (!options.quiet) context.stderr.write('searching again: a failure was taken for a bug that this build lacks\n');
  return search({ ...searched, startMs: performance.now() }, corrected, { ...options, bail: true }, context);
}

/** What these two write is taken for the result of a whole search later. */
function expectWholeSearch({ bail, shard, baseline, writeDeviations }: CertifyOptions): void {
  if (baseline !== undefined && writeDeviations !== undefined)
    throw new UsageError('--baseline cannot be used with --write-deviations');
  if (bail !== true || (shard === undefined && writeDeviations === undefined)) return;
  const option = shard === undefined ? '--write-deviations' : '--shard';
  throw new UsageError(`${option} needs the whole search: leave out --bail`);
}

/** Nobody has said which suites: what the target cannot have is left out. */
function possibleSuites(suites: readonly Suite[], { adapter, recording }: OpenTarget): readonly Suite[] {
  if (recording !== undefined) return recording.form === 'campaign' ? recording.head.suites : suites;
  return drawableSuites(suites, adapter.capabilities);
}

function leftOutOf(
  wanted: readonly Suite[],
  possible: readonly Suite[],
  { adapter, recording, leftOut }: OpenTarget,
): Pick<CampaignResult, 'leftOut'> {
  const suites = wanted.filter((suite) => !possible.includes(suite));
  if (suites.length === 0) return {};
  if (recording !== undefined) return { leftOut: { suites, reason: 'the recorded run did not have them' } };
  if (leftOut !== undefined) return { leftOut: { suites, reason: leftOut } };
  const reason =
    adapter.topology === undefined
      ? 'the target has no cluster with shared data. Over MySQL that needs a bucket which both the target and this program can reach: ' +
        'set TABLETPROOF_S3_ENDPOINT and TABLETPROOF_S3_BUCKET, or choose other suites with --suite'
      : 'this running system does not allow what they test; restores need a program for them in --faults';
  return { leftOut: { suites, reason } };
}

/** The target as a failure is shown on it again. A recording cannot be asked again. */
function namedTarget(
  { name }: TargetSpec,
  { adapter, recording, replayName = name }: OpenTarget,
  { profile, tune, faults, customProperties }: CertifyOptions,
): NamedTarget {
  return {
    target: recording === undefined ? replayName : adapter.target,
    profile: (adapter.inForce ?? profile).name,
    ...(recording === undefined ? {} : { isRecorded: true }),
    ...(tune === undefined ? {} : { tune }),
    ...(faults === undefined ? {} : { faults }),
    customProperties,
  };
}
