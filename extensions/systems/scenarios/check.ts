/**
 * Declares `Check`, the interface by which promises of a real system are tested. A check has some properties, the
 * checker that judges them from a history, and the fixed scenarios that must have run before they may pass.
 */

import type { Situation } from '../../../engine/search/index.ts';
import type { SubjectName } from '../../../model/subjects.ts';
import type { Checker } from '../history/checker.ts';
import type { FixedScenario } from './fixedScenario.ts';

/** Plain JSON. Shrinking drops steps, so a step that does not apply in the current state must do nothing. */
export interface Step {
  readonly do: string;
}

/** A property of the kit, in words that fit any system of a kind. */
export interface SystemProperty {
  readonly id: string;
  readonly title: string;
  readonly subjects: readonly SubjectName[];
  /** A violation of it is a loss of data, and so counts even if the user has selected other properties. */
  readonly isAboutLoss?: boolean;
  /** No scenario sets out to show it, so it cannot pass. A violation counts unless the user has selected other properties. */
  readonly isOnlyWatched?: boolean;
  /** The member by which a driver promises it. It then needs a verdict, as if the user had asked for it. */
  readonly declaredBy?: string;
}

/** A situation that fixed scenarios must bring about. Its properties pass only if one of them has shown it, and has passed. */
export interface FixedGoal<Driver, S extends Step> {
  readonly properties: readonly string[];
  /** What a checker must see. */
  readonly situation: Situation;
  /** Further situations, from any scenario. Without them the properties pass, and the report lists them as not seen. */
  readonly proof?: readonly Situation[];
  /** A sound system may be unable to show the situation. Its scenarios must run, but only once. */
  readonly isOptional?: boolean;
  /** Random scenarios take its place. It runs only if the user names its scenario, and no verdict waits for it. */
  readonly isExtra?: boolean;
  /** It gives a main row of the report's table. Such goals run first, the lowest number first, whatever has failed. */
  readonly tableRow?: number;
  /** Its violation would make the advice for any other harmful. So it begins first, and `--bail` lets it end. */
  readonly outlastsBail?: boolean;
  /** Optional members of the driver. Without one of them the scenarios do not run, and the properties are not checked. */
  readonly needs?: readonly (keyof Driver & string)[];
  /** What this machine lacks for a promise that the user has declared. The scenarios do not run, and the properties get no verdict. */
  readonly obstacle?: string;
  /** Alternatives, tried in order until one shows the situation. They should be short, since they are not shrunk. */
  readonly scenarios: readonly FixedScenario<S>[];
}

/** Why a property is left out for a driver. */
export interface Exemption {
  readonly status: 'not promised' | 'not applicable' | 'not checked';
  readonly reason: string;
}

/** Properties together with all that decides them. A check without properties only observes, for reports or for other checks' goals. */
export interface Check<Driver, S extends Step> {
  /** Every violation of these counts, in whichever scenario it shows. Reporting any other id is an error. */
  readonly properties: readonly SystemProperty[];
  /** The fault without which the properties are not tried. A run that leaves it out does not list them. */
  readonly fault?: string;
  /** Likewise the optional members of the driver without which they are not listed. */
  readonly needs?: readonly string[];
  /** It gets the driver's values, and may ask which methods the driver has, but calls none. */
  checker(promises: Driver): Checker;
  /** What must have happened before the properties pass. Without goals, they pass once the checker has counted a check. */
  goals?(driver: Driver): readonly FixedGoal<Driver, S>[];
  exemption?(driver: Driver, property: string): Exemption | undefined;
}
