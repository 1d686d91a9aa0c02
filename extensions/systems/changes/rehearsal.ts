/** Makes the procedures that apply a migration to a copy of the cluster that has data, and that take it back again. */

import { shellWord } from '../../../reports/shellWord.ts';
import { type NodeCommand, PORT_VARIABLE } from '../clients/settings/tuning.ts';
import { applied, unionOf } from '../compose/file/applied.ts';
import type { DeclaredCluster } from '../compose/file/cluster.ts';
import { changeSteps, type RunbookStep, type Runbooks } from '../compose/file/runbooks.ts';
import type { Migration } from './migration.ts';
import type { Proposal } from './saferFile.ts';

/**
 * The names of the procedures. The first is rehearsed on its own, since taking a change back can hide that the store
 * did not serve with it.
 */
export const APPLYING = 'applying it';
export const UNDOING = 'taking it back';

/**
 * The cluster still has the flaws that the change is to end. They must not end the rehearsal, which only asks whether
 * the data stays and the store serves again.
 */
function withoutKnownFlaws(cluster: DeclaredCluster, proposals: readonly Proposal[]): DeclaredCluster {
  const block = { ...cluster.block };
  for (const key of ['budget', 'isolation']) Reflect.deleteProperty(block, key);
  const hasStaleReads = proposals.some(({ against }) => against.includes('stale reads'));
  return { ...cluster, block: hasStaleReads ? { ...block, staleReads: true } : block };
}

function commandStep(cluster: DeclaredCluster, { node, purpose, script, login, port }: NodeCommand): RunbookStep {
  const exports = Object.entries(login).map(([name, part]) => `export ${name}=${shellWord(cluster.login[part] ?? '')}`);
  if (port !== undefined) exports.push(`export ${PORT_VARIABLE}=${port}`);
  return { step: { text: `on ${node}, ${purpose}` }, action: { service: node, run: [...exports, script].join('\n') } };
}

/**
 * @param fileOf writes some proposals as a compose file, and gives its path.
 * @throws DataError if Compose refuses the merged files.
 */
export async function rehearsalOf(
  given: DeclaredCluster,
  { proposals, volumes, copied, before, beforeUndoing }: Migration,
  fileOf: (proposals: readonly Proposal[]) => string,
): Promise<{ readonly cluster: DeclaredCluster; readonly runbooks: Runbooks }> {
  const cluster = withoutKnownFlaws(given, proposals);
  const changed = await applied(cluster, fileOf(proposals));
  const undone = volumes.length === 0 ? cluster : await applied(cluster, fileOf(volumes));
  // `docker compose up` recreates all changed services at once.
  const merge = changeSteps(cluster, changed, { apply: 'the change', together: true });
  const applying = [
    ...before.map((each) => commandStep(cluster, each)),
    ...merge.map(({ step, action }) => ({ step, action: { ...action, copied } })),
  ];
  const undoing = [
    ...beforeUndoing.map((each) => commandStep(cluster, each)),
    ...changeSteps(changed, undone, { apply: 'the old settings', together: true }),
  ];
  const procedures = new Map([
    [APPLYING, { steps: applying }],
    [UNDOING, { steps: [...applying, ...undoing] }],
  ]);
  const stages = [changed, undone];
  return { cluster, runbooks: { procedures, stages, whole: unionOf(cluster, stages) } };
}
