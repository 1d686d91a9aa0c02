/** The losses of data that a run has seen and tolerated. Reports name them before the promises that were kept. */

import { isSharedDataSuite, nameOf, type PropertyResult, type RunFinding, type RunResult } from '../../engine/index.ts';
import { grouped } from '../../model/util/lists.ts';
import { plain } from '../text.ts';

type Judged = Pick<RunResult, 'properties' | 'counterexamples' | 'deviations'>;

/** What stands above {@link lossLines}. */
export const LOSSES = 'Data was lost, and that is tolerated';

/**
 * The promises that say in some way that data stays. Each looks for losses in its own scenarios and at its own moment, so one can pass
 * while another sees the loss that contradicts it.
 */
const promisesOfData = {
  replicas: ['WQ-3', 'WQ-21', 'DU-1', 'SC-15', 'CP-1'],
  sharedData: ['SN-2', 'SN-19', 'DL-1', 'RS-1', 'RS-2', 'RS-3', 'RS-18'],
};

/** The failures that lose data, and that a known deviation or a baseline excuses. */
export function toleratedLosses({ counterexamples }: Pick<Judged, 'counterexamples'>): readonly RunFinding[] {
  return counterexamples.filter(({ losesRows, tolerated }) => losesRows === true && tolerated === true);
}

/** The properties that have passed, although a tolerated loss on their kind of cluster says the opposite. */
export function contradictedIn(result: Pick<Judged, 'properties' | 'counterexamples'>): readonly PropertyResult[] {
  const losing = result.properties.filter(({ id }) => toleratedLosses(result).some(({ property }) => property === id));
  const ids = losing.flatMap(({ suite }) => promisesOfData[isSharedDataSuite(suite) ? 'sharedData' : 'replicas']);
  return result.properties.filter(({ id, verdict }) => verdict === 'pass' && ids.includes(id));
}

/** One line for each bug that has lost data, and one with the promises that are not kept for that reason. */
export function lossLines(result: Judged): readonly string[] {
  const told = toleratedLosses(result).flatMap((loss) => reasonsFor(loss, result).map((reason) => ({ loss, reason })));
  const lines = [...grouped(told, ({ reason }) => reason)].map(([reason, group]) => {
    const symptoms = group.map(({ loss }) => `${loss.property}: ${loss.kind}`);
    return plain(`${reason} (${symptoms.join('; ')})`, 400);
  });
  const contradicted = contradictedIn(result).map(({ id }) => id);
  if (contradicted.length === 0) return lines;
  return [
    ...lines,
    `so these promises do not count as kept, although their own checks passed: ${contradicted.join(', ')}`,
  ];
}

function reasonsFor({ property, toleratedBy }: RunFinding, { deviations }: Judged): readonly string[] {
  if (toleratedBy?.rule === 'baseline') return ['the baseline loses data in the same way'];
  const entries = (deviations?.known ?? []).filter(
    (known) => known.property === property && toleratedBy?.deviations?.includes(nameOf(known)),
  );
  return entries.length === 0 ? ['a known deviation'] : [...new Set(entries.map(({ reason }) => reason))];
}
