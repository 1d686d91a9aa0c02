import type { Recycle } from '../../model/scenario.ts';
import { about, type Basis, Cluster, convention, Loads, type Say, type Step, Tablets } from '../questions/index.ts';

/** What a drop without FORCE promises, by the kind of failure (statements.md#drops-without-force). */
export const basisOfSafeDrops: Readonly<Record<string, Basis>> = {
  'only replica dropped': convention(
    'SystemInfoService',
    'without FORCE a backend stays that has the only replica of a tablet',
  ),
  'dropped under a committed load': convention(
    'LocalMetastore',
    'without FORCE nothing is dropped that has a committed load to publish',
  ),
  'not recovered': convention('CatalogRecycleBin', 'what was dropped without FORCE can be recovered'),
};

/** Judges that a drop without FORCE has destroyed nothing (DDL-1). */
export function judgeSafeDrop(step: Step, say: Say): void {
  const { issued, outcome } = step;
  if (issued?.do === 'dropBackendWithoutForce') judgeOnlyReplicas(step, say, issued.backend);
  if (issued?.do !== 'recycle') return;
  judgeCommittedLoads(step, say, issued);
  if (outcome.kind === 'done') judgeRecovery(step, say);
}

function judgeOnlyReplicas({ before, outcome, ledger }: Step, say: Say, backend: string): void {
  const id = Cluster.backendNamed(before, backend)?.id;
  for (const tablet of Cluster.allTablets(before)) {
    const [only, ...others] = tablet.replicas;
    if (tablet.replicationNum > 1 || only === undefined || only.BackendId !== id || others.length > 0) continue;
    say.exercised();
    if (outcome.kind !== 'done') continue;
    about(say, tablet).violated(
      'only replica dropped',
      `${backend} had the only replica of ${Tablets.describe(tablet)}, and was dropped without FORCE`,
      {
        numberLowered: ledger.createdWith?.get(tablet.table) !== 1,
      },
    );
  }
}

function judgeCommittedLoads({ before, outcome, ledger }: Step, say: Say, { table, partition }: Recycle): void {
  const label = Loads.waitingIn(ledger, table).find((each) =>
    ledger.dueVersions
      ?.get(each)
      ?.some(
        (due) =>
          due.partition === (partition ?? due.partition) &&
          Loads.shownVersion(before, table, due.partition) < due.version,
      ),
  );
  if (label === undefined) return;
  say.exercised();
  if (outcome.kind !== 'done') return;
  const message = `${partition ?? table} was dropped without FORCE while ${label} was committed and not visible`;
  about(say, { table }).violated('dropped under a committed load', message, { isPartition: partition !== undefined });
}

function judgeRecovery({ before, after }: Step, say: Say): void {
  say.exercised();
  const gone = Cluster.allTablets(before).find(({ tabletId }) => Cluster.tabletWithId(after, tabletId) === undefined);
  if (gone !== undefined)
    about(say, gone).violated('not recovered', `${Tablets.describe(gone)} has not come back from the recycle bin`);
}
