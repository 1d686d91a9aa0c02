import { type BalancingRules, referenceBalancingRules } from '../balancing/rules.ts';
import type { Cited } from '../clauses.ts';
import { type CloneRules, referenceCloneRules } from '../clones/rules.ts';
import { type BalanceStateRules, referenceBalanceStateRules } from '../operations/balanceStateRules.ts';
import { type AnswerFaultPoints, referenceAnswerFaultPoints } from '../operations/faultPoints.ts';
import { type OperationRules, referenceOperationRules } from '../operations/rules.ts';
import { referenceSlotRules, type SlotRules } from '../slots/rules.ts';
import { referenceWriteRules, type WriteRules } from '../writeQuorum/rules.ts';
import { type Filters, referenceFilters } from './faultPoints/filters.ts';
import { type Guards, referenceGuards } from './faultPoints/guards.ts';
import { referenceSwitches, type Switches } from './faultPoints/switches.ts';
import { type HintRules, referenceHintRules } from './rules/hints.ts';
import { type RemovalRules, referenceRemovalRules } from './rules/removal.ts';
import { referenceSchedulingRules, type SchedulingRules } from './rules/scheduling.ts';
import { referenceStatementRules, type StatementRules } from './rules/statements.ts';

/** What the documents decide, one function each. The state machine asks them as `rules.name(...)`. */
export interface Decisions
  extends StatementRules,
    WriteRules,
    SchedulingRules,
    CloneRules,
    SlotRules,
    RemovalRules,
    HintRules,
    BalancingRules,
    OperationRules,
    BalanceStateRules {}

/**
 * Places at which a mutant or a sound variant can depart from the reference, although the documents decide nothing there. The
 * state machine asks them as `planted.name(...)`. In the reference they change nothing, so a reader may pass over them.
 */
export interface FaultPoints extends Guards, Filters, Switches, AnswerFaultPoints {}

/** Everything that a system can do otherwise, one function each. A mutant is this record with one function replaced. */
export interface Rules extends Decisions, FaultPoints {}

/** The documents' own decisions and idle fault points, each with the clauses that it concerns. */
export const citedRules: Cited<Rules> = {
  ...referenceStatementRules,
  ...referenceWriteRules,
  ...referenceSchedulingRules,
  ...referenceCloneRules,
  ...referenceSlotRules,
  ...referenceRemovalRules,
  ...referenceHintRules,
  ...referenceBalancingRules,
  ...referenceOperationRules,
  ...referenceBalanceStateRules,
  ...referenceGuards,
  ...referenceFilters,
  ...referenceSwitches,
  ...referenceAnswerFaultPoints,
};

/** The documents' own decisions, with no fault planted. */
export const referenceRules: Rules = citedRules;
