import type { CampaignOptions, CampaignResult, EarlierCase, FailureKind } from '../../engine/index.ts';
import { findingKey } from '../../engine/index.ts';
import { fixedBugs } from '../../fixtures/fixedBugs.ts';
import type { Verbosity } from '../../reports/document/document.ts';
import { fixedScenarioForecast } from '../../reports/forecast.ts';
import { earlierCases } from '../../reports/history.ts';
import { lastReport, withNewNotes } from '../../reports/newNotes.ts';
import { counted, plain } from '../../reports/text.ts';
import { wrapped } from '../../reports/wrapping.ts';
import type { Context } from '../context.ts';
import type { Custom } from '../customProperties.ts';
import type { DrawOptions, OutputOptions, ProfileOptions } from '../options.ts';
import { judgedIn, type Only } from '../selecting.ts';
import type { Division } from '../sharding/division.ts';
import type { OpenTarget } from '../targets/target.ts';
import { timeBudget } from '../timeBudget.ts';
import { type Watching, watchCampaign } from './campaign.ts';
import { type DeviationOptions, dayOf, draftingFor, type Knowledge, knownToDraft } from './deviations.ts';
import type { Follower } from './following.ts';
import { followFindings } from './liveFindings.ts';
import type { Recorder } from './recorder.ts';

/** The options of `certify` that decide what is drawn and where the report goes. */
export type JudgeOptions = ProfileOptions &
  DeviationOptions &
  Only &
  Custom &
  OutputOptions &
  Verbosity &
  DrawOptions & {
    readonly time?: number;
    readonly out: string;
    readonly history?: boolean;
    readonly fixedBugs?: boolean;
    readonly bail?: true;
  };

/** What is known before the campaign begins. */
export interface Circumstances {
  readonly division: Division;
  readonly knowledge: Knowledge;
  readonly recorder: Recorder | undefined;
  readonly follower: Follower<CampaignResult>;
  readonly remarks?: readonly string[];
  readonly oldBugs?: CampaignOptions['oldBugs'];
  /** When the command began, as `performance.now()` counts. */
  readonly startMs: number;
}

/** Runs the campaign; what it finds is on disk at once, so that nothing ends it without a trace. */
export async function judge(
  opened: OpenTarget,
  options: JudgeOptions,
  { division, knowledge, recorder, follower, startMs, oldBugs, remarks = [] }: Circumstances,
  io: Context,
): Promise<CampaignResult> {
  const { stderr } = io;
  const target = recorder === undefined ? opened : recorded(opened, options, recorder);
  const findings = followFindings(target, follower.progress);
  const untried: string[] = [];
  const showable = (result: CampaignResult): CampaignResult =>
    findings.withLog(
      withRemarks(result, [...remarks, ...(result.remarks ?? []), ...untried, ...(target.remarks?.() ?? [])]),
    );
  const track = (soFar: () => CampaignResult): void => follower.track(() => knowledge.judge(showable(soFar()), false));
  const watching = {
    follower: { ...follower, track },
    findings,
    onShrinking: (finding: FailureKind | undefined) => recorder?.startShrinking(finding),
    judge: division.run,
    ...judgeOf(target),
  };
  const { isKnown } = knowledge;
  const known = knowledge.known ?? knownToDraft(options, draftingFor(target));
  const { baseline } = target;
  const today = dayOf(io.now?.() ?? new Date());
  const campaign = {
    ...campaignOptions(options, target, startMs),
    ...(baseline === undefined ? { isKnown, known } : { baseline, oldBugs, today }),
  };
  if (!options.quiet && options.runs > 0 && target.recording === undefined && !division.isPart)
    for (const line of await fixedScenarioForecast(campaign)) stderr.write(`${wrapped(line)}\n`);
  // A draft of deviations says after how many drawn runs each one shows.
  const remembers = options.history !== false && options.writeDeviations === undefined;
  // The first finding replaces the report.
  const last = remembers && !division.isPart ? lastReport(options.out) : undefined;
  const wasOld = (property: string, kind: string): boolean =>
    (last?.tolerated ?? []).some((each) => findingKey(each) === findingKey({ property, kind }));
  const judged = {
    target: target.adapter.target,
    profile: campaign.profile.name,
    isKnown: baseline ? wasOld : isKnown,
  };
  const earlier = remembers ? earlierCases(options.out, judged, (line) => stderr.write(`${plain(line)}\n`)) : [];
  earlier.push(...fixedBugsFor(target, options));
  const result = await watchCampaign(
    {
      ...campaign,
      earlier,
      onUntried: (remark) => untried.push(remark),
      onScenario: (isFixed) => recorder?.startScenario(isFixed),
    },
    watching,
  );
  recorder?.end(result.goals);
  const repeated = target.adapter.stepping?.repeated() ?? 0;
  if (repeated > 0 && !options.quiet)
    stderr.write(`at least ${counted(repeated, 'scenario')} ran twice, with the same result\n`);
  return knowledge.judge(withNewNotes(showable(result), last), !division.isPart);
}

function fixedBugsFor({ adapter }: OpenTarget, options: JudgeOptions): readonly EarlierCase[] {
  if (adapter.stepping?.seeds === undefined || options.fixedBugs === false || options.writeDeviations !== undefined)
    return [];
  return fixedBugs().flatMap(({ id: source, properties, scenario }) =>
    properties.map((property) => ({ property, scenario, source })),
  );
}

/** The result with these remarks in place of its own, if there are any. */
export function withRemarks(result: CampaignResult, remarks: readonly string[]): CampaignResult {
  return remarks.length === 0 ? result : { ...result, remarks };
}

function recorded(target: OpenTarget, { profile, suite: suites, seed }: JudgeOptions, recorder: Recorder): OpenTarget {
  const { adapter } = target;
  if (adapter.mode === 'sync') return target;
  const run = { profile: adapter.inForce ?? profile, suites, seed };
  return { ...target, adapter: recorder.attach(adapter, run) };
}

/** A recording is judged as it is: there is nothing that scenarios could be drawn for. */
function judgeOf({ recording }: OpenTarget): Pick<Watching, 'judge'> {
  if (recording === undefined) return {};
  return {
    // Loaded late, because sessions need the SQL parser, whose hundreds of modules would slow every start.
    judge: async (options) =>
      recording.form === 'campaign'
        ? (await import('../../reports/recordings/runs/judge.ts')).judgeRecording(recording, options)
        : (await import('../../extensions/operators/sessions/judgeSession.ts')).judgeSession(recording, options),
  };
}

function campaignOptions(options: JudgeOptions, { adapter }: OpenTarget, startMs: number): CampaignOptions {
  const profile = adapter.inForce ?? options.profile;
  return {
    adapter,
    profile,
    conventions: options.conventions,
    suites: options.suite,
    properties: judgedIn(options.suite, options),
    only: options.only,
    seed: options.seed,
    runs: options.runs,
    length: options.length,
    ...timeBudget(options.time, performance.now() - startMs, !adapter.capabilities.has('virtualTime')),
    shrinkExecutions: options.shrink,
    bail: options.bail,
  };
}
