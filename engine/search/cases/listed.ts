/** How a user's list of known deviations sees the failures of a target with its own kind of case. */

import { distinctBy } from '../../../model/util/lists.ts';
import type { Facts } from '../../../properties/questions/index.ts';
import { type Failure, findingKey } from '../finding.ts';
import { type CaseFailure, harshnesses } from './target.ts';

/** One way in which a property has failed. A finding may stand for several, and a list must name each. */
export interface CaseOccurrence extends Failure {
  /** What the `when` of an entry can ask for. */
  readonly facts: Facts;
  /** The other faults that came before it. An entry for one of them explains it too. */
  readonly otherFaults?: readonly string[] | undefined;
}

/**
 * A loss of the last writes that is accepted after a power cut must excuse neither one after a crash nor that of all data.
 * A graver loss lacks `someLeft` and does not deny it, so that its entry covers the lesser loss too.
 */
export function occurrenceOf(failure: CaseFailure): CaseOccurrence {
  const { property, kind, message, harshness, cause, extent } = failure;
  const [fault] = faultNames(harshness === undefined ? [] : [harshness]);
  const otherFaults = faultNames(failure.milderFaults ?? []);
  // A cause that nobody has found out is named like its failure.
  const hasCause = cause !== undefined && cause.name !== findingKey(failure);
  return {
    property,
    kind,
    message,
    ...(otherFaults.length > 0 && { otherFaults }),
    facts: {
      ...(fault && { fault, savedDeleted: extent === 'all saved' || extent === 'some saved' }),
      ...((extent === 'some' || extent === 'some saved') && { someLeft: true }),
      ...(hasCause && { cause: cause.name }),
    },
  };
}

function faultNames(levels: readonly number[]): readonly string[] {
  return Object.entries(harshnesses).flatMap(([name, level]) => (levels.includes(level) ? name : []));
}

/** The first of each kind and its facts. */
export function distinctOccurrences(all: readonly CaseOccurrence[]): readonly CaseOccurrence[] {
  return distinctBy(all, (way) => JSON.stringify([way.property, way.kind, way.facts, way.otherFaults]));
}

/** The failure as a known bug. Its title has its facts, so that each way in which it shows is a finding of its own. */
export function asListed<F extends CaseFailure>(failure: F): F {
  const facts = Object.entries(occurrenceOf(failure).facts).flatMap(([name, value]) =>
    value === false ? [] : `${name}: ${value}`,
  );
  return { ...failure, known: [failure.kind, ...facts].join(', '), isListed: true };
}
