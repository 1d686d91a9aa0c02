/** Marks the findings that a list of known deviations tolerates, on a target with its own kind of case. */

import { asListed, type CaseOccurrence, occurrenceOf } from '../search/cases/listed.ts';
import { type CaseFinding, type CaseResult, occurrencesIn, propertiesBrokenBy } from '../search/cases/result.ts';
import { type Deviations, holding, type Shown } from '../tolerating/deviation.ts';
import { isTolerated } from '../tolerating/tolerate.ts';
import type { AppliedList } from './entries.ts';

/** A list on the day on which it is applied. */
export interface DatedList {
  readonly list: Deviations;
  /** As `YYYY-MM-DD`. */
  readonly today: string;
}

/** Capabilities are those of the model's commands, and such a target has none of them. */
const capabilities = new Set<never>();

/** The failure as that of each fault that may have caused it. */
function shownBy({ property, kind, facts, otherFaults = [] }: CaseOccurrence): readonly Shown[] {
  const readings = [facts, ...otherFaults.map((fault) => ({ ...facts, fault }))];
  return readings.map((each) => ({ property, kind, circumstances: [each] }));
}

/** Whether an entry that holds on that day names a failure. */
export function isListed({ list, today }: DatedList, occurrence: CaseOccurrence): boolean {
  return shownBy(occurrence).some((shown) => isTolerated(holding(list, capabilities, today), shown));
}

/** A known finding has one kind and one set of facts, but may have broken several properties. */
function occurrencesOf(finding: CaseFinding): readonly CaseOccurrence[] {
  return propertiesBrokenBy(finding).map((property) => ({ ...occurrenceOf(finding.failure), property }));
}

/** The ways in which the properties of some findings have failed, all of which a list must name to tolerate them. */
export function occurrencesBehind(findings: readonly CaseFinding[], result: CaseResult): readonly CaseOccurrence[] {
  const seen = occurrencesIn(result);
  return findings.flatMap(occurrencesOf).flatMap((own) => {
    const ofProperty = seen.filter(({ property }) => property === own.property);
    return ofProperty.length > 0 ? ofProperty : [own];
  });
}

/** Marks the findings by the list, which for shards and stored histories need not be the one that their search had. */
export function markedByList<Case>(result: CaseResult<Case>, dated: DatedList | undefined): CaseResult<Case> {
  const areListed = (all: readonly CaseOccurrence[]): boolean => all.every((each) => dated && isListed(dated, each));
  const findings = result.findings.map((finding): CaseFinding<Case> => {
    const { status, failure } = finding;
    if (status === 'violation' && areListed(occurrencesBehind([finding], result)))
      return { ...finding, status: 'known', failure: asListed(failure) };
    if (!failure.isListed || areListed(occurrencesOf(finding))) return finding;
    // Nobody has run a listed failure again, so one that may be an accident of timing is still undecided.
    const unlisted = { ...failure, known: undefined, isListed: undefined };
    return { ...finding, status: failure.mustRecur ? 'untried' : 'violation', failure: unlisted };
  });
  return { ...result, findings };
}

/**
 * What the entries of the list are held against.
 * @param complete whether the search has ended, and was no shard or selection of scenarios.
 */
export function appliedTo(result: CaseResult, dated: DatedList, complete: boolean): AppliedList {
  const known = result.findings.filter(({ status }) => status === 'known').flatMap(occurrencesOf);
  const failures = [...known, ...occurrencesIn(result)].flatMap(shownBy);
  // A search that was cut short refutes nothing.
  const runs = result.bailed || result.interrupted ? 0 : (result.totals?.scenarios ?? result.runs);
  return { ...dated, complete, capabilities, failures, runsFor: () => runs };
}
