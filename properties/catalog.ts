import { noBreakdown } from './breakdown.ts';
import { incidentProperties } from './incidents.ts';
import { operationsProperties, type SessionCheck, tabletSessionChecks } from './operations/index.ts';
import { isAboutSharedData, isSafety, type Property, type Suite } from './questions/index.ts';
import { snapshotSessionChecks } from './snapshots/sessionChecks.ts';
import { isBaseSuite, isInSuites } from './subjects.ts';
import { balancingProperties, replicationProperties, restoreProperties, snapshotProperties } from './suites.ts';

/** Every property that judges by the model, suite by suite. */
export const properties: readonly Property[] = [
  ...replicationProperties,
  ...operationsProperties,
  ...balancingProperties,
  ...snapshotProperties,
  ...restoreProperties,
];

/** Those, the ones that need a target which is watched from inside, and the one about breakdowns. */
export const allProperties: readonly Property[] = [...properties, ...incidentProperties, noBreakdown];

/** The properties of some suites. */
export function propertiesOf(wanted: readonly Suite[]): readonly Property[] {
  return inSuites(properties, wanted);
}

/** Those of some properties that belong to these suites. */
export function inSuites(among: readonly Property[], wanted: readonly Suite[]): readonly Property[] {
  return among.filter((property) => isInSuites(property, wanted));
}

/**
 * What a campaign on some suites is judged by: their properties, and what keeps data safe in any scenario of that kind of cluster.
 * Of the latter a result lists only those that have failed. The checks inside a target go with every suite.
 * A subject names the safety properties that it needs, since the others ask for what its system may not have.
 */
export function propertiesWithSafety(wanted: readonly Suite[]): readonly Property[] {
  const kinds = new Set(propertiesOf(wanted.filter(isBaseSuite)).filter(isAboutScenarios).map(isAboutSharedData));
  const modelled = properties.filter(
    (property) => isInSuites(property, wanted) || (isSafety(property) && kinds.has(isAboutSharedData(property))),
  );
  return [...modelled, ...incidentProperties];
}

function isAboutScenarios({ form }: Property): boolean {
  return form !== 'law';
}

/** Everything that the answers of a recorded session can prove broken, besides their form. */
export const sessionChecks: readonly SessionCheck[] = [...tabletSessionChecks, ...snapshotSessionChecks];

/** Whether the answers of a session can prove the property broken. */
export function canJudgeSessions({ id, isAboutAnswers }: Property): boolean {
  return isAboutAnswers === true || sessionChecks.some(({ property }) => property === id);
}
