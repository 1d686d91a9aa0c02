/**
 * Converts the result of a played scenario into the failures and evidence that the kit's search for violations and its
 * reports take, for live runs and stored histories alike. It also cuts a failed scenario down to the steps that led to
 * the failure.
 */

import type { CaseFailure, Checked, RunSummary } from '../../../engine/search/index.ts';
import type { Diagram } from '../../../reports/cases/diagram.ts';
import type {
  FailureProof,
  Likeness,
  ListedFault,
  OpenCaseTarget,
  ProgramLog,
  UncheckedProperty,
} from '../../../reports/cases/kind.ts';
import { harshnesses, type Violation } from '../history/checker.ts';
import type { TimelineEvent } from '../history/checking.ts';
import type { ScenarioAccount } from '../history/journal.ts';
import { offeredBy } from '../scenarios/faultSelection.ts';
import {
  type AnyKind,
  asEarlier,
  type EarlierScenario,
  propertiesOf,
  type SystemScenario,
  unnamed,
} from '../scenarios/kind.ts';
import { isLibrary } from '../stores/driver/library.ts';
import type { Played } from './instance.ts';
import { errorsOfNamed, warningsOfLoss } from './logs.ts';
import type { Plan } from './plan.ts';

/** How many chances a scenario gets to fail again, or to show its situation. */
export const ATTEMPTS = 3;

/** A scenario that was played, with its place in a history. */
export interface SystemRun extends Played {
  /** Absent if the run ended before it began. */
  readonly account?: ScenarioAccount;
  /** The scenarios that its system has played, up to this one. */
  readonly played?: readonly EarlierScenario[];
  /** Whether the stored history from which it was read says that a violation has ended it. */
  readonly isSaidToFail?: boolean;
  /** Of the earlier scenarios that it has brought along. */
  readonly before?: readonly RunSummary[];
  /** That of its world, if it was simulated. */
  readonly seed?: number;
  /** For each violation, what has led to it in that world. */
  readonly diagrams?: readonly Diagram[];
}

/** A broken promise, with what led to it. */
export interface SystemFailure
  extends CaseFailure,
    Pick<SystemRun, 'played' | 'seed'>,
    Pick<Violation, 'advice' | 'proofCommand'> {
  /** The index of its step: -1 before the first, and the number of steps during the final healing. */
  readonly step: number;
  /** What stands for a step that has tried many faults in turn. */
  readonly steps?: SystemScenario['steps'];
  readonly events: readonly TimelineEvent[];
  readonly logs?: readonly ProgramLog[] | undefined;
  /** The steps that were begun, with the names of their nodes. */
  readonly stepTexts?: readonly string[] | undefined;
  readonly proof?: FailureProof | undefined;
  readonly diagram?: Diagram | undefined;
  readonly likeness?: Likeness | undefined;
}

/**
 * A slow machine can miss any deadline. It can also pass for a store that never serves again, unless that store has
 * refused its calls promptly or has ended. It does not explain a server that keeps ending with one error.
 */
function doubtsAbout(
  { isLate, isOutage }: Pick<Violation, 'isLate' | 'isOutage'>,
  { wasSilent, overload, hasExit, hasRestartLoop }: Played,
): Pick<CaseFailure, 'mustRecur' | 'isGrave' | 'overload'> {
  if (hasRestartLoop) return {};
  const isInDoubt = isOutage === true && !hasExit && (wasSilent === true || overload !== undefined);
  if (!isLate && !isInDoubt) return { mustRecur: isLate };
  return {
    mustRecur: true,
    ...(!isLate && { isGrave: true }),
    ...(overload !== undefined && !hasExit && { overload }),
  };
}

/** Only a scenario that has passed to its end shows situations. */
export function checkedRun(
  kind: AnyKind,
  plan: Plan,
  scenario: SystemScenario,
  run: SystemRun,
): Checked<SystemFailure> {
  const { goals, offered } = plan;
  const { id, name } = scenario;
  const { events, steps, crashes, logs, account, played = [], before = [] } = run;
  // A server's last error may say why it does not recover, but hardly why it has lost a write.
  const withCauses = (message: string, lost: unknown, isLate?: boolean): string => {
    const told = [message, ...crashes.filter((text) => !message.includes(text))].join('; ');
    if (!('nodes' in offered)) return told;
    return [told, ...(lost === undefined ? errorsOfNamed(told, logs, isLate) : warningsOfLoss(logs))].join('; ');
  };
  const stepsUpTo = (step: number) => (played.at(-1) ?? scenario).steps.slice(0, step + 1);
  const weightOf = ({ lost, step, harshness, extent }: Played['violations'][number]) => {
    if (lost === undefined || harshness !== undefined) return undefined;
    const taken = kind.harshnessOf?.(stepsUpTo(step));
    // Most stores lose something at a power loss, which must not stand for a loss that needs none.
    const precedence = Number(taken === harshnesses.power);
    // Nor must the loss of some writes stand for that of all data.
    const levels = new Set(stepsUpTo(step).flatMap((each) => kind.harshnessOf?.([each]) ?? []));
    const milderFaults = [...levels].filter((level) => level !== taken && level !== harshnesses.none).sort();
    return {
      harshness: taken,
      ...(milderFaults.length > 0 && { milderFaults }),
      precedence: extent === 'all saved' ? precedence - 2 : precedence,
    };
  };
  // Nothing could follow an outage, and a search of crash states goes on by itself.
  const hasEndedEarly = ({
    step,
    isOutage,
    isStandstill,
    isConfirmed,
  }: Omit<Played['violations'][number], 'message'>) =>
    step >= 0 && step < scenario.steps.length && !isOutage && !isStandstill && !isConfirmed;
  const blamed = (violation: Played['violations'][number]): Played['violations'][number] => {
    const blame = kind.blameFor?.(violation, stepsUpTo(violation.step), offered);
    if (blame === undefined) return violation;
    return { ...violation, message: `${blame.circumstance}, ${violation.message}`, advice: blame.advice };
  };
  // The fault of an earlier scenario on the same system may be the cause.
  const hadNoFault = played
    .slice(0, -1)
    .every(({ steps: earlier }) => kind.harshnessOf?.(earlier) === harshnesses.none);
  const needsNoFault = (violation: Played['violations'][number]): boolean =>
    hadNoFault && !violation.isNote && (violation.harshness ?? weightOf(violation)?.harshness) === harshnesses.none;
  const likenessOf = (violation: Omit<Played['violations'][number], 'message'>) =>
    kind.likenessOf?.(violation, stepsUpTo(violation.step), offered);
  const failures = run.violations.map(blamed).map(({ isLate, message, ...violation }, nth) => ({
    ...{
      ...weightOf({ message, ...violation }),
      ...violation,
      message: violation.steps ? message : withCauses(message, violation.lost, isLate),
      ...(!offered.isSimulated && doubtsAbout({ ...violation, ...(isLate && { isLate }) }, run)),
      ...(run.seed !== undefined && { seed: run.seed }),
      mayHideWorse: violation.lost === undefined,
      ...(violation.step < 0 && !violation.steps && { isBeforeCase: true }),
      ...(needsNoFault({ message, ...violation }) && { endsSearch: true }),
      ...(hasEndedEarly(violation) && { hasEndedEarly: true }),
    },
    ...{
      events,
      logs,
      played,
      likeness: likenessOf(violation),
      stepTexts: violation.steps ? undefined : account?.stepTexts,
      proof: account?.proofs[nth],
      diagram: run.diagrams?.[nth],
    },
  }));
  // Of several alternatives, a sound system may be unable to show the situation in one.
  const sought = goals.filter(
    ({ cases, isOptional }) => !isOptional && cases.length > 0 && cases.every((each) => each.id === id),
  );
  const isInVain = sought.length > 0 && !sought.some(({ situation }) => run.situations.has(situation.id));
  const { notInjected, impossible, notChecked } = run;
  const inVain = isInVain ? (run.doubt ?? `"${name}" ended without showing its situation`) : undefined;
  const obstacle = run.obstacle ?? notInjected ?? impossible ?? inVain;
  const hasPassed = account !== undefined && run.obstacle === undefined && failures.length === 0;
  const evidence =
    hasPassed && notInjected === undefined
      ? [...run.situations.values()].map(({ id: situationId, text, lines }) => ({
          situation: text,
          situationId,
          file: account.summary.file,
          lines,
        }))
      : [];
  return {
    ...{ failures, exercised: Object.fromEntries(run.checks), steps, obstacle, evidence },
    isNotInjected: notInjected !== undefined,
    isImpossible: hasPassed && notInjected === undefined && impossible !== undefined,
    ...(notChecked && { notChecked }),
    situations: evidence.map(({ situationId }) => situationId),
    summaries: account ? [...before, account.summary] : before,
  };
}

/**
 * The part of a scenario that has led to a failure, which may have come in one of its earlier scenarios. It keeps the
 * user's selection, so that its test does not stay red for another property.
 */
export function cutAt({ scope }: Plan, given: SystemScenario, failure: SystemFailure): SystemScenario {
  const { step, played = [], steps: narrowed } = failure;
  const { earlier, ...rest } = unnamed(given);
  if (failure.isBeforeCase) return { ...scope, ...rest, steps: [] };
  if (narrowed && !earlier) return { ...scope, ...rest, steps: narrowed };
  const { steps, ...fixed } = asEarlier((earlier && played.at(-1)) ?? given);
  return {
    ...{ ...scope, ...rest, ...fixed },
    ...(earlier && played.length > 1 && { earlier: played.slice(0, -1) }),
    steps: fixed.name === undefined ? steps.slice(0, step + 1) : steps,
  };
}

/** The scenario of a loss with a milder fault or none. */
export function milderThan(kind: AnyKind, given: SystemScenario, failure: SystemFailure): SystemScenario | undefined {
  const scenario = unnamed(given);
  if (failure.harshness === undefined || scenario.earlier) return undefined;
  const steps = kind.milder?.(scenario.steps, failure);
  return steps && { ...scenario, steps };
}

/** A scenario without the promises whose violations have ended it, unless one of those has harmed data already. */
export function beyond(
  kind: AnyKind,
  { watched }: Plan,
  given: SystemScenario,
  failures: readonly CaseFailure[],
): SystemScenario | undefined {
  const { only = watched, ...scenario } = unnamed(given);
  const aboutLoss = propertiesOf(kind).flatMap(({ id, isAboutLoss }) => (isAboutLoss ? id : []));
  const isLesser = ({ property, harshness, hasEndedEarly }: CaseFailure): boolean =>
    hasEndedEarly === true && harshness === undefined && !aboutLoss.includes(property);
  // The promises of one check share their waits, which would hold the scenario up in the same way.
  const overlooked = kind.checks
    .map(({ properties }) => properties.map(({ id }) => id))
    .filter((ids) => failures.some(({ property }) => ids.includes(property)))
    .flat();
  const left = only.filter((id) => aboutLoss.includes(id) || !overlooked.includes(id));
  const mayShowLoss = left.some((id) => aboutLoss.includes(id) && watched.includes(id));
  return mayShowLoss && left.length < only.length && failures.every(isLesser) ? { ...scenario, only: left } : undefined;
}

/** What reports say of a plan: what it leaves out, the faults that a short run may, and the driver's notes. */
export interface Scope
  extends Pick<Plan, 'notSelected' | 'notTried' | 'usualLimits' | 'pairs' | 'machineLimits'>,
    Pick<
      OpenCaseTarget,
      'systemName' | 'isLibrary' | 'notes' | 'parts' | 'untestedParts' | 'caches' | 'withoutBackup'
    > {
  readonly notChecked: readonly UncheckedProperty[];
  readonly faults: readonly ListedFault[];
}

export function scopeOf(kind: AnyKind, plan: Plan): Scope {
  const { offered, omitted, notSelected, notTried, usualLimits, pairs, machineLimits } = plan;
  return {
    notChecked: omitted.map(
      ({ status, reason, ...property }): UncheckedProperty => ({
        ...property,
        ...(status === 'not checked' ? { reason, isPromised: true } : { reason: `${status}: ${reason}` }),
      }),
    ),
    notSelected,
    notTried,
    usualLimits,
    pairs,
    machineLimits,
    systemName: offered.systemName,
    isLibrary: isLibrary(offered),
    notes: offered.notes,
    // A simulation lists the misspelt members of its driver there, which are no parts of the user's setup.
    untestedParts: offered.isSimulated ? undefined : offered.untestedParts,
    caches: offered.caches,
    withoutBackup: offered.withoutBackup,
    faults: offeredBy(offered, kind.faults ?? []).map(
      (fault): ListedFault => ({
        name: fault.name,
        title: fault.title ?? `a ${fault.name}`,
        targets: kind.targetsOf?.(fault, offered),
      }),
    ),
  };
}
