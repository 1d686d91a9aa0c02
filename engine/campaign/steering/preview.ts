import type { Observation, SyncAdapter } from '../../../adapters/adapter.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { Cluster, type Property } from '../../../properties/questions/index.ts';
import { newJudge } from '../../running/checker/judge.ts';
import { runSync } from '../../running/execute.ts';

/** What a command costs beside the time that it lets pass, which goes on meanwhile, and a scenario beside its commands. */
export const COMMAND_SECONDS = 1;
const SCENARIO_SECONDS = 5;

/** What the reference says of a scenario. */
export interface Preview {
  readonly scenario: Scenario;
  /** How often it has exercised each property. */
  readonly exercised: ReadonlyMap<Property, number>;
  /** When it showed something for the first time. */
  readonly moments: readonly Moment[];
}

/** After so many commands and seconds, the properties at these places have had something to judge. */
interface Moment {
  readonly length: number;
  readonly seconds: number;
  readonly exercised: readonly number[];
}

/**
 * Looks at a scenario before it is run.
 * @param taken the same as it may happen on the target, with equally many commands for each of its own
 */
export function previewOf(
  scenario: Scenario,
  reference: SyncAdapter,
  properties: readonly Property[],
  profile: Profile,
  taken = scenario,
): Preview {
  const judge = newJudge(properties, profile);
  let unmet = [...properties.keys()];
  const moments: Moment[] = [];
  const ownShare = scenario.commands.length / taken.commands.length;
  let seconds = SCENARIO_SECONDS;
  let done = 0;
  runSync(reference, taken, judge, (command, _, before, after) => {
    done += 1;
    seconds += command.do === 'advance' ? waitedSeconds(before, after) : COMMAND_SECONDS;
    const exercised = unmet.filter((nth) => judge.exercised[nth] !== 0);
    if (exercised.length === 0) return undefined;
    unmet = unmet.filter((nth) => judge.exercised[nth] === 0);
    moments.push({ length: Math.ceil(done * ownShare), seconds, exercised });
    return undefined;
  });
  const exercised = new Map(properties.map((property, nth) => [property, judge.exercised[nth] ?? 0]));
  return { scenario, exercised, moments };
}

/** Nobody waits any longer once nothing will change by itself. */
function waitedSeconds(before: Observation, after: Observation): number {
  if (isQuiet(before)) return 0;
  const untilMs = isQuiet(after)
    ? Math.max(before.nowMs, ...after.ended.map(({ Finished }) => Finished ?? 0))
    : after.nowMs;
  return (untilMs - before.nowMs) / 1000;
}

function isQuiet(observation: Observation): boolean {
  const { pending, running, scheduled, hints, sharedData } = observation;
  return (
    sharedData === undefined &&
    pending.length + running.length + scheduled.length + hints.length === 0 &&
    Cluster.allTablets(observation).every(
      ({ missing, replicas }) => missing === 0 && replicas.every(({ Status }) => Status === 'OK'),
    )
  );
}
