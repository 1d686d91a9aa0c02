/**
 * A target may consist of named parts that make the same promises, such as the database and the cache of an
 * application. Their ids then begin with the name of the part, as `cache:DU-1` does. To the search and the verdict these
 * are different promises, so what one part has shown neither proves nor excuses anything for another.
 */

import type { Evidence, Incident, RunSummary, Totals } from './summary.ts';
import { type CaseFailure, type Checked, type Goal, type Situation, staysAlive } from './target.ts';

const PART = /^([\w.-]+):/;

/** The id that something of a part has in the whole target. Without a part, it stays as it is. */
export function idInPart(part: string | undefined, id: string): string {
  return part === undefined ? id : `${part}:${id}`;
}

/** The part that such an id names. */
export function partNamedBy(id: string): string | undefined {
  return PART.exec(id)?.[1];
}

/** The id as its part knows it. */
export function idWithinPart(id: string): string {
  return id.replace(PART, '');
}

/** A title that says which part it is about. */
export function titleInPart(part: string | undefined, title: string): string {
  return part === undefined ? title : `${part}: ${title}`;
}

/** A property of a part, as the whole target lists it. */
export function propertyInPart<Property extends { readonly id: string; readonly title: string }>(
  part: string | undefined,
  property: Property,
): Property {
  return { ...property, id: idInPart(part, property.id), title: titleInPart(part, property.title) };
}

/** The promise that every target makes without saying so, for the part that has this property. */
export function staysAliveBeside(id: string): { readonly id: string; readonly title: string } {
  return propertyInPart<{ id: string; title: string }>(partNamedBy(id), staysAlive);
}

/** A goal of a part, whose cases `own` marks as belonging to it. */
export function goalInPart<Case>(part: string | undefined, goal: Goal<Case>, own: (each: Case) => Case): Goal<Case> {
  if (part === undefined) return goal;
  const { situation, decides, proof, family, cases, obstacle } = goal;
  const inPart = ({ id, text }: Situation): Situation => ({ id: idInPart(part, id), text: `in ${part}, ${text}` });
  return {
    ...goal,
    situation: inPart(situation),
    decides: decides.map((id) => idInPart(part, id)),
    ...(proof && { proof: proof.map(inPart) }),
    ...(family !== undefined && { family: idInPart(part, family) }),
    cases: cases.map(({ id, name, scenario }) => ({
      id: idInPart(part, id),
      name: titleInPart(part, name),
      scenario: own(scenario),
    })),
    obstacle: obstacle && titleInPart(part, obstacle),
  };
}

function renamed<F extends CaseFailure>(failure: F, rename: (id: string) => string): F {
  const { property, cause } = failure;
  return {
    ...failure,
    property: rename(property),
    ...(cause && { cause: { ...cause, name: rename(cause.name), explainedBy: cause.explainedBy?.map(rename) } }),
  };
}

/** A failure of the whole target as its part has reported it. */
export function failureWithinPart<F extends CaseFailure>(failure: F): F {
  return partNamedBy(failure.property) === undefined ? failure : renamed(failure, idWithinPart);
}

function incidentInPart(part: string, incident: Incident): Incident {
  const { id, happened, scenario, scenarioId } = incident;
  return {
    ...incident,
    part,
    id: idInPart(part, id ?? happened),
    scenario: scenario && titleInPart(part, scenario),
    scenarioId: scenarioId && idInPart(part, scenarioId),
  };
}

function totalsInPart(part: string, totals: Totals): Totals {
  const { incidents, pairs, errors } = totals;
  return {
    ...totals,
    errors: errors.map(({ name, count }) => ({ name: titleInPart(part, name), count })),
    ...(pairs && { pairs: pairs.map((id) => idInPart(part, id)) }),
    ...(incidents && { incidents: incidents.map((each) => incidentInPart(part, each)) }),
  };
}

function summaryInPart(part: string, summary: RunSummary): RunSummary {
  const { caseId, name, totals } = summary;
  return {
    ...summary,
    caseId: caseId && idInPart(part, caseId),
    name: titleInPart(part, name),
    totals: totalsInPart(part, totals),
  };
}

/** What a run of a part has shown, as the whole target reports it. */
export function checkedInPart<F extends CaseFailure>(part: string | undefined, checked: Checked<F>): Checked<F> {
  if (part === undefined) return checked;
  const { failures, exercised, notChecked, situations, evidence, summaries, obstacle } = checked;
  const inPart = (id: string): string => idInPart(part, id);
  const keyedInPart = <Value>(byId: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(byId).map(([id, value]) => [inPart(id), value]));
  const evidenceInPart = (each: Evidence): Evidence => ({
    ...each,
    situationId: each.situationId && inPart(each.situationId),
  });
  return {
    ...checked,
    failures: failures.map((each) => renamed(each, inPart)),
    exercised: keyedInPart(exercised),
    obstacle: obstacle && titleInPart(part, obstacle),
    ...(notChecked && { notChecked: keyedInPart(notChecked) }),
    ...(situations && { situations: situations.map(inPart) }),
    ...(evidence && { evidence: evidence.map(evidenceInPart) }),
    ...(summaries && { summaries: summaries.map((each) => summaryInPart(part, each)) }),
  };
}
