/** Finds in the result of a search what a change should end, and the scenario with which each harm can be repeated. */

import { type CaseFinding, type FaultBand, type Incident, idWithinPart } from '../../../engine/search/index.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { figure } from '../../../reports/cases/figures.ts';
import { harmOf } from '../../../reports/cases/headline.ts';
import { costIn, incidentsIn, WRITES_LOST, writesLostIn } from '../../../reports/cases/incidents.ts';
import type { DescribedCase, Searched } from '../../../reports/cases/kind.ts';
import type { Deployment, Weakness } from '../clients/settings/tuning.ts';
import { systemFixture } from '../runner/fixture.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { harms } from '../stores/checks/costs/cells.ts';
import { MACHINE_LOSS } from '../stores/driver/budget.ts';
import { faults } from '../stores/faults/index.ts';
import { plain, replicated, sharded } from '../stores/kind.ts';

/** A harmful row of the table, or a violation that no row shows. */
export interface Harm {
  /** Follows a word such as "lost", as `when all nodes lost power` does. */
  readonly when: string;
  /** What it has cost. */
  readonly cost: string;
  /** The kind of its violation. Absent for lost writes. */
  readonly kind?: string;
  readonly row?: Incident;
  /** The id of the fixed scenario that has shown it. */
  readonly scenarioId: string | undefined;
  /** The steps of its finding. */
  readonly scenario?: SystemScenario | undefined;
  readonly faults: readonly FaultBand[];
}

const ofKinds: Readonly<Record<string, Weakness>> = {
  'acknowledged without a quorum': 'too few copies',
  'too few copies': 'too few copies',
  'machine loss beyond the budget': 'too few copies',
  'node does not catch up': 'discarded log',
  'stall beyond the budget': 'slow failover',
  'stale read': 'stale reads',
  'late read': 'stale reads',
  'read goes back': 'stale reads',
  'update lost': 'lost updates',
};

/** The kinds that a loss has, also where it has left no list of lost writes. */
const LOSSES = [
  'acknowledged write lost',
  'data in no volume',
  'empty disk copied',
  'write lost after it was read',
  'deleted key is back',
  'nothing can be read',
];

/** Whether a violation of this kind is a loss. */
export const isLoss = (kind: string): boolean => LOSSES.includes(kind);

/** Whether a row shows a loss that no budget accepts. */
export function hasUnacceptedLoss(row: Incident): boolean {
  return writesLostIn(row) > 0 && !costIn(row, WRITES_LOST)?.isWithinBudget;
}

/** The repair of a fault against which neither a setting nor a budget helps. */
function ownAdviceOf(fault: string | undefined): string | undefined {
  return faults.find(({ name }) => name === fault)?.blame?.advice;
}

/** The repairs of such faults whose rows show a loss, which may break no promise, or hide behind another finding. */
export function adviceOfRows(record: Searched): readonly string[] {
  const hasLoss = (row: Incident): boolean =>
    hasUnacceptedLoss(row) || costIn(row, WRITES_LOST)?.harm === harms.everything;
  return [...new Set(incidentsIn(record).flatMap((row) => (hasLoss(row) && ownAdviceOf(row.fault)) || []))];
}

/** The other rows with such a loss, unless the store has kept its promise of durability. */
export function lossRowsIn(record: Searched): readonly Incident[] {
  const isBroken = record.result.findings.some(
    ({ status, failure }) => status === 'violation' && idWithinPart(failure.property) === 'DU-1',
  );
  return isBroken ? incidentsIn(record).filter((row) => hasUnacceptedLoss(row) && !ownAdviceOf(row.fault)) : [];
}

function harmOfFinding(finding: CaseFinding<DescribedCase>): Harm {
  const { source, sourceId, failure, scenario } = finding;
  const stored = systemFixture.check(scenario.fixture);
  const lost = scenario.proof?.lost?.length;
  return {
    when: source === undefined ? `in the steps of ${failure.property}` : `in "${source}"`,
    cost: lost ? figure(lost) : harmOf(finding),
    ...(!isLoss(failure.kind) && { kind: failure.kind }),
    scenarioId: sourceId,
    scenario: 'value' in stored ? stored.value.scenario : undefined,
    faults: scenario.proof?.plot.bands.filter(({ toMs }) => toMs >= (scenario.proof?.beganMs ?? 0)) ?? [],
  };
}

/** A compose file may have a backup job too, whose findings bring their own advice. */
function isOfStore({ scenario }: Harm): boolean {
  return [plain, replicated, sharded].some(({ name }) => name === scenario?.system);
}

/** The gravest first, and one of each kind for a scenario. */
export function harmsIn(record: Searched, hasFailover: boolean): readonly Harm[] {
  const { findings, summaries = [] } = record.result;
  const ofRows = lossRowsIn(record).flatMap((row): Harm | readonly Harm[] => {
    const run = summaries.find(
      ({ caseId, purpose }) => caseId !== undefined && caseId === row.scenarioId && purpose === 'search',
    );
    // With a fixed leader, the loss of its machine breaks no promise.
    if (run === undefined || (row.fault === MACHINE_LOSS && !hasFailover)) return [];
    const cost = costIn(row, WRITES_LOST)?.text ?? '';
    return { when: `when ${row.happened}`, cost, row, scenarioId: run.caseId, faults: run.plot.bands };
  });
  const ofFindings = findings
    .filter(({ status, scenario }) => status === 'violation' && scenario.advice === undefined)
    .map(harmOfFinding)
    .filter(isOfStore);
  return distinctBy([...ofRows, ...ofFindings], ({ scenarioId, when, kind }) => `${scenarioId ?? when} ${kind}`);
}

function wereAllDown(faults: readonly FaultBand[], nodes: number): boolean {
  const stops = faults.filter(({ fault }) => fault !== 'partition' && fault !== 'freeze');
  const downAt = (ms: number) => stops.filter(({ fromMs, toMs }) => fromMs <= ms && ms <= toMs);
  return stops.some(({ fromMs }) => new Set(downAt(fromMs).map(({ node }) => node)).size >= nodes);
}

/**
 * What may lie behind a harm, the likeliest first. Whether a failover loses a write is a matter of luck, so a setting
 * that cannot help there is not tried: it might pass by chance.
 */
export function weaknessesOf({ kind, faults }: Harm, { nodes, hasFailover }: Deployment): readonly Weakness[] {
  const known = Object.entries(ofKinds).flatMap(([each, weakness]) => (each === kind ? weakness : []));
  if (known.length > 0) return known;
  // A server that saves nothing loses its data also in a volume.
  if (faults.some(({ fault }) => fault === 'recreate')) return ['no volume', 'unsynced writes'];
  // A server may also fail to start on what it has not synced.
  if (kind !== undefined) return faults.some(({ fault }) => fault === 'power') ? ['unsynced writes'] : [];
  const isOfFailover = hasFailover && !wereAllDown(faults, nodes.length);
  return isOfFailover ? ['too few copies'] : ['unsynced writes', 'too few copies'];
}
