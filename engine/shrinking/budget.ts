import { isDeepStrictEqual } from 'node:util';
import { type Adapter, carriesOut, type SyncAdapter } from '../../adapters/adapter.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runSync } from '../running/execute.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import type { MinimizeOptions } from './options.ts';

/** What shrinking may cost a target. */
export interface Budget {
  /** So many candidates are tried at a time. */
  readonly most: number;
  /** How long it may take. */
  readonly limitMs: number;
  /** Whether a candidate is worth an execution. */
  isPromising(candidate: Scenario): boolean;
}

const SIDE_BY_SIDE = 3;
const LIMIT_MS = 300_000;

/** In virtual time all is tried that the target can do: to foresee what comes of it would cost more. */
function unlimited(adapter: Adapter): Budget {
  const isPossible = ({ commands }: Scenario): boolean => commands.every((command) => carriesOut(adapter, command));
  return { most: 1, limitMs: Number.POSITIVE_INFINITY, isPromising: isPossible };
}

/**
 * Where time passes by itself an execution takes seconds: only what the target can do on the cluster that it has is tried,
 * and only if the reference says that the property would have something to judge; several at a time where they cannot disturb
 * each other.
 */
export function budgetFor(start: Scenario, found: ScenarioFinding, options: MinimizeOptions): Budget {
  const { adapter, reference, properties } = options;
  if (adapter.capabilities.has('virtualTime')) return unlimited(adapter);
  const property = properties.find(({ id }) => id === found.failure.property);
  const isExercised = (scenario: Scenario): boolean =>
    reference === undefined || property === undefined || exercises(reference, scenario, property, options);
  // What the reference does not exercise in the original scenario it cannot foresee in shorter ones.
  const isTold = isExercised(start);
  // A simplified restore may be a destructive one that nobody would try on a running system.
  const isKnown = (command: Command): boolean =>
    command.do !== 'restore' || start.commands.some((known) => isDeepStrictEqual(known, command));
  const isPossible = ({ topology, commands }: Scenario): boolean =>
    isDeepStrictEqual(topology, start.topology) &&
    commands.every((command) => carriesOut(adapter, command) && isKnown(command));
  // A snapshot covers the whole cluster, so that scenarios about snapshots would disturb each other.
  const hasTabletsOnly = adapter.topology !== undefined && adapter.topology.sharedData === undefined;
  const isApart = hasTabletsOnly && start.commands.every(isOwn) && !needsAll(property);
  // Shrinking also tries other commands. A fault among them would hit the candidates beside it, and one of those could heal it unseen.
  const staysApart = ({ commands }: Scenario): boolean => !isApart || commands.every(isOwn);
  return {
    most: isApart ? SIDE_BY_SIDE : 1,
    limitMs: LIMIT_MS,
    isPromising: (candidate) => isPossible(candidate) && staysApart(candidate) && (!isTold || isExercised(candidate)),
  };
}

function exercises(
  reference: SyncAdapter,
  scenario: Scenario,
  property: Property,
  { profile }: MinimizeOptions,
): boolean {
  const judge = newJudge([property], profile);
  runSync(reference, scenario, judge);
  return (judge.exercised[0] ?? 0) > 0;
}

function needsAll(property: Property | undefined): boolean {
  return property === undefined || property.needs.includes('exclusive');
}

/** Whether a command reaches no further than the tables of its scenario. */
function isOwn(command: Command): boolean {
  return command.do !== 'setConfig' && command.do !== 'changeLeader' && ('table' in command || !('backend' in command));
}
