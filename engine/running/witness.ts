import { type Adapter, Breakdown, type Happening, type SyncAdapter } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import { interruption } from '../search/budget.ts';
import type { Judge } from './checker/judge.ts';
import { type Execution, type OnStep, runOn, runSync } from './execute.ts';
import type { TraceStep, Witness } from './findings.ts';
import { PROBED_UP_TO, probesBefore } from './timeline/probes.ts';
import { type Sample, timelineOf } from './timeline/timeline.ts';
import type { Timeline } from './timeline/types.ts';
import { traceStepOf } from './traceStep.ts';

/** A timeline covers so many commands at the end of a scenario. */
const STEPS_KEPT = 300;
/** A command that hangs may set timers without end. */
const HAPPENINGS_KEPT = 100;

type Seen = Witness & { readonly timeline: Timeline };

/** Runs a scenario and notes all that a client sees; the judge keeps what it finds. A target that breaks off leaves what was seen. */
export async function witness(
  adapter: Adapter,
  scenario: Scenario,
  judge: Judge,
): Promise<Seen & { readonly interrupted?: Execution['interrupted'] }> {
  const { trace, samples, onStep } = notes(scenario);
  let unfinished: readonly Happening[] = [];
  const interrupted = await interruption(() =>
    runOn(adapter, scenario, judge, onStep).catch((error: unknown) => {
      if (error instanceof Breakdown)
        unfinished = error.unfinished.slice(0, HAPPENINGS_KEPT).map((each) => ({ ...each }));
      throw error;
    }),
  );
  if (adapter.mode === 'sync' && interrupted === undefined)
    return { scenario, trace, timeline: probedTimeline(adapter, scenario, samples) };
  const clock = adapter.capabilities.has('virtualTime') ? {} : ({ isRealTime: true } as const);
  const timeline = { ...timelineOf(samples, false), ...clock };
  return { scenario, trace, timeline, ...(unfinished.length > 0 && { unfinished }), interrupted };
}

/**
 * The same on a target that answers at once.
 *
 * @param isFine whether to look into the commands that wait.
 */
export function witnessSync(adapter: SyncAdapter, scenario: Scenario, judge: Judge, isFine?: boolean): Seen {
  const { trace, samples, onStep } = notes(scenario);
  runSync(adapter, scenario, judge, onStep);
  return { scenario, trace, timeline: probedTimeline(adapter, scenario, samples, isFine) };
}

function probedTimeline(
  adapter: SyncAdapter,
  scenario: Scenario,
  samples: readonly Sample[],
  isFine = scenario.commands.length <= PROBED_UP_TO && adapter.capabilities.has('virtualTime'),
): Timeline {
  const all = isFine ? samples.flatMap((end) => [...probesBefore(end, adapter, scenario), end]) : samples;
  return timelineOf(all, isFine);
}

function notes({ commands }: Scenario): { trace: TraceStep[]; samples: Sample[]; onStep: OnStep } {
  const trace: TraceStep[] = [];
  const samples: Sample[] = [];
  const onStep: OnStep = (command, outcome, before, after) => {
    const step = trace.push(traceStepOf(command, outcome, before, after));
    if (step <= commands.length - STEPS_KEPT) return undefined;
    // Where time passes by itself, the target is looked at once more before each command.
    if (samples.at(-1)?.seen !== (before.parts?.at(-1) ?? before)) samples.push({ step: step - 1, seen: before });
    for (const seen of after.parts ?? [after]) samples.push({ step, seen });
    return undefined;
  };
  return { trace, samples, onStep };
}
