import { atRuns, type Row, runsFor, share } from '../../../engine/scenarios/sourceTable.ts';
import type { TargetSources, WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import { monitoredScenario } from './inspected/monitored.ts';
import { statementsWithLeaders, statementsWithRestart, statementsWithRestore } from './inspected/statements.ts';
import { dataLoss, duringCooldown, unmodelledSwarm } from './inspected/unmodelled.ts';
import { overlapScenario } from './overlaps/overlap.ts';
import { duringSchemaChange, schemaChangeCount } from './schemaChanges.ts';
import { duringAlters } from './sharedData/alters.ts';
import { hasFullVacuum } from './sharedData/fullVacuum.ts';
import { steppedDamage, steppedFullVacuum, steppedGarbage, steppedRestore, steppedWalk } from './sharedData/stepped.ts';
import { restoreEpisodeCount } from './sharedData/steppedRestores.ts';

const usualRestores = atRuns([2, 6, 10, 21], 50);

/** The scenarios that only a simulated frontend can run. Its adapter hands them to the engine. */
export const simulationSources: TargetSources = {
  inspection: inspectionRows,
  schemaChanges: schemaChangeRows,
  sharedData: sharedDataRows,
  runsForRestores: runsFor(restoreEpisodeCount, usualRestores),
};

/** They make code run for the checks that need no model. */
export function inspectionRows(options: WalkOptions): readonly Row[] {
  const can = (kind: CommandKind): boolean => options.capabilities.has('inspection') && options.capabilities.has(kind);
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return [
    ['overlap',    can('monitor') && can('unmodelled'),    share(1, 3),  (nth, random) => overlapScenario(nth, options, random)],
    ['monitored',  can('monitor'),                         share(1, 16), (_, random) => monitoredScenario(options, random)],
    ['data-loss',  can('monitor'),                         share(1, 24), (nth, random) => dataLoss(nth, options, random)],
    ['cooldown',   can('monitor'),                         share(1, 24), (_, random) => duringCooldown(options, random)],
    ['statements', can('statement'),                       share(1, 10), (nth, random) => statementsWithLeaders(nth, options, random)],
    ['unmodelled', can('monitor'),                         share(1, 8),  (nth, random) => unmodelledSwarm(nth, options, random)],
  ];
}

function schemaChangeRows(options: WalkOptions): readonly Row[] {
  return [
    ['schema-change', true, share(1, 8, schemaChangeCount), (nth, random) => duringSchemaChange(nth, options, random)],
  ];
}

/** A restore costs as much as several scenarios. The longest of the first ones opens the job of a second JVM. */
export function sharedDataRows(options: WalkOptions, restoresFirst = false): readonly Row[] {
  const restoring = restoresFirst ? atRuns([1, 2, 3, 4], 50) : usualRestores;
  const [canRestore, hasGrammar] = [options.capabilities.has('restore'), options.capabilities.has('statement')];
  const canAlter = options.capabilities.has('unmodelled');
  const damagesAll = canRestore && restoresFirst && options.capabilities.has('damageSnapshot');
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return [
    ['restore',            canRestore,               restoring,       (nth, random) => steppedRestore(nth, options, random)],
    ['damaged-restore',    damagesAll,               share(2, 3, 10), (nth, random) => steppedDamage(nth, options, random)],
    ['garbage',            true,                     share(1, 8),     (nth, random) => steppedGarbage(nth, options, random)],
    ['statements-restore', canRestore && hasGrammar, atRuns([5], 60), (_, random) => statementsWithRestore(options, random)],
    ['statements',         hasGrammar,               share(1, 7),     (nth, random) => statementsWithRestart(nth, options, random)],
    ['full-vacuum',        hasFullVacuum(options),   share(1, 16),    (nth, random) => steppedFullVacuum(nth, options, random)],
    ['alter',              canAlter,                 share(1, 3),     (nth, random) => duringAlters(nth, options, random)],
    ['snapshot-walk',      true,                     share(1, 1),     (nth, random) => steppedWalk(nth, options, random)],
  ];
}
