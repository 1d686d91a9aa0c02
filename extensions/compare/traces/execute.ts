import {
  type Adapter,
  type AsyncAdapter,
  allowsHandover,
  type Details,
  type Handover,
  type HandoverRequest,
  type Hits,
  TargetError,
  type Trail,
} from '../../../adapters/adapter.ts';
import { judgedOf } from '../../../engine/campaign/jobs.ts';
import type { StepIncident } from '../../../engine/running/checker/incidents.ts';
import { newJudge } from '../../../engine/running/checker/judge.ts';
import { probed, type Survey, surveyed } from '../../../engine/running/coverage.ts';
import { type OnStep, runAsync, runSync } from '../../../engine/running/execute.ts';
import { arbitraryOf, chanceOf, generate } from '../../../engine/scenarios/seeded.ts';
import { isUnfollowedSetting } from '../../../engine/scenarios/swarm/settled.ts';
import { tolerate } from '../../../engine/tolerating/tolerate.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { propertiesWithSafety } from '../../../properties/catalog.ts';
import { checkOf } from '../../../properties/incidents.ts';
import { type Property, suites } from '../../../properties/questions/index.ts';
import { rescheduled, type Schedule } from '../../simulation/virtualTime/schedules.ts';
import type { StepFailure } from '../types.ts';
import { stepsBeforePause } from './divergence.ts';
import type { Look } from './trace.ts';

/** So many decisions a command gets under another schedule, each below a number that all small counts divide. */
const decisions = { count: 64, below: 5040 };

/** One run of a scenario, as plain data. */
export interface ExecutionOrder {
  readonly scenario: Scenario;
  readonly profile: Profile;
  /** The ids of the properties to check. */
  readonly checked: readonly string[];
  readonly schedule?: Schedule | undefined;
  readonly isMeasured?: boolean;
  /** Its states are compared with no others, so their details are not read. */
  readonly isAlone?: boolean;
  readonly survey?: Survey | undefined;
  /** A stepped build runs it on a process that has run nothing before. */
  readonly isFresh?: boolean;
  /** Carried out before the first change of the leader. */
  readonly handover?: HandoverRequest;
}

/** What it has shown, as plain data. */
export interface Execution {
  readonly looks: readonly Look[];
  /** Without incidents, which are compared by rules of their own. */
  readonly broken: readonly StepFailure[];
  readonly incidents: readonly StepIncident[];
  /** What has run of the code, if that was asked for and the build has probes. */
  readonly hits?: Hits | undefined;
  readonly trails?: readonly Trail[];
  /** The exceptions that a fresh process has logged. */
  readonly logged?: readonly string[];
  readonly handover?: Handover | undefined;
}

/** Stands for an adapter in another thread. */
export interface RemoteAdapter extends AsyncAdapter {
  execute(order: ExecutionOrder): Promise<Execution>;
}

/** With so many backends, a frontend gives a census in place of its tablets. */
export const LARGE_BACKENDS = 30;

/** Whether a scenario has that many. */
export function isLarge({ topology }: Scenario): boolean {
  return topology.backends.length >= LARGE_BACKENDS;
}

/** Runs a scenario on a build. */
export async function execute(adapter: Adapter | RemoteAdapter, order: ExecutionOrder): Promise<Execution> {
  if ('execute' in adapter) return adapter.execute(order);
  if (adapter.mode === 'sync' || adapter.stepping === undefined) return executeOn(adapter, order);
  const openLarge = isLarge(order.scenario) ? adapter.stepping.openLarge : undefined;
  // Properties need the tablets, which a census does not show.
  const run = (open: AsyncAdapter['open']) =>
    executeOn({ ...adapter, open }, openLarge ? { ...order, checked: [] } : order);
  if (order.isFresh !== true) return run(openLarge ?? adapter.open);
  const { result, exceptions } = await adapter.stepping.afresh(run, openLarge !== undefined);
  return { ...result, logged: exceptions };
}

async function executeOn(adapter: Adapter, order: ExecutionOrder): Promise<Execution> {
  const { profile, schedule } = order;
  const options = { adapter, profile, properties: propertiesWith(new Set(order.checked)) };
  const judge = newJudge(judgedOf(options), profile);
  const looks: Look[] = [];
  // Builds are compared at the ends of commands.
  const onStep: OnStep = (command, outcome, before, { parts: _, ...seen }) => {
    looks.push(...(looks.length === 0 ? [{ seen: before }] : []), { seen, after: { command, outcome } });
    return undefined;
  };
  const compared = order.isAlone === true ? -1 : stepsBeforePause(order.scenario);
  const measured: Hits[] = [];
  const handovers: (Handover | undefined)[] = [];
  const details: Details[] = [];
  const trails: Trail[] = [];
  const recording = surveyed(adapter, order.survey, (all) => trails.push(...all));
  const used = order.isMeasured === true ? probed(recording, (hits) => measured.push(hits)) : recording;
  const marked = adapter.stepping === undefined ? order.scenario : withMarkedSettings(order.scenario);
  const scenario = schedule === undefined ? marked : withOtherChoices(marked, schedule);
  if (used.mode === 'sync') runSync(used, scenario, judge, onStep);
  else {
    const watched = detailed(rescheduled(handingOver(used, order.handover, handovers), schedule), compared, details);
    await runAsync(watched, scenario, judge, onStep, undefined, true).catch(blaming(used));
  }
  const broken = judge.failures
    .filter((failure) => checkOf(failure) === undefined && tolerate(options, failure) === undefined)
    .map(({ property, kind, message, index }) => ({ property, kind, message, index }));
  return {
    looks: looks.map((look, step) => ({ ...look, details: details[step] })),
    broken,
    incidents: judge.incidents,
    hits: measured[0],
    trails,
    handover: handovers[0],
  };
}

/** The properties of the kit that have these ids. */
export function propertiesWith(ids: ReadonlySet<string>): readonly Property[] {
  return ids.size === 0 ? [] : propertiesWithSafety(suites).filter(({ id }) => ids.has(id));
}

/** Tells the checks which settings the reference does not model, as the scenarios of a campaign do themselves. */
function withMarkedSettings(scenario: Scenario): Scenario {
  const commands = scenario.commands.map(
    (each): Command => (each.do === 'setConfig' && isUnfollowedSetting(each) ? { ...each, isUnmodelled: true } : each),
  );
  return { ...scenario, commands };
}

/** A message must say which of the two builds it is about. */
export function blaming({ target }: Adapter): (error: unknown) => never {
  return (error) => {
    if (error instanceof TargetError && !error.message.includes(target)) error.message = `${target}: ${error.message}`;
    throw error;
  };
}

/** The scenario with the decisions of a schedule. */
export function withOtherChoices(scenario: Scenario, { number, from }: Schedule): Scenario {
  const chance = chanceOf(number);
  const choices = arbitraryOf((random) => Array.from({ length: decisions.count }, () => random.below(decisions.below)));
  return {
    ...scenario,
    choices: scenario.commands.map((_, nth) =>
      nth < from ? (scenario.choices[nth] ?? []) : generate(choices, chance),
    ),
  };
}

/** Adds the details of the start and of so many steps to a list, where there are any. */
function detailed(adapter: AsyncAdapter, steps: number, details: Details[]): AsyncAdapter {
  if (adapter.stepping === undefined) return adapter;
  const open: AsyncAdapter['open'] = async (...given) => {
    const session = await adapter.open(...given);
    const observe = async () => {
      const seen = await session.observe();
      if (session.details !== undefined && details.length <= steps) details.push(await session.details());
      return seen;
    };
    return { ...session, observe };
  };
  return { ...adapter, open };
}

/** Carries out the order before the first change of the leader, and adds its result to a list. */
function handingOver(
  adapter: AsyncAdapter,
  order: HandoverRequest | undefined,
  results: (Handover | undefined)[],
): AsyncAdapter {
  if (order === undefined) return adapter;
  const open: AsyncAdapter['open'] = async (...given) => {
    const session = await adapter.open(...given);
    const apply: typeof session.apply = async (command, choices) => {
      if (allowsHandover(command) && results.length === 0) results.push(await session.handOver?.(order));
      return session.apply(command, choices);
    };
    return { ...session, apply };
  };
  return { ...adapter, open };
}
