/** What a compute node does for the jobs that alter a table. The frontend publishes their logs like those of a load. */

import type { AlterMetadataRequest, AlterRequest } from '../../wire/messages/agent.ts';
import type { Transaction } from '../../wire/messages/lake.ts';
import { given } from '../refusal.ts';
import { segmentsOf } from './load.ts';
import { FIRST_VERSION, logName, versionLogName } from './names.ts';
import type { Change, LakeTablet, Log } from './tablet.ts';
import type { Worker } from './worker.ts';

/**
 * Writes the rows of one version of the base tablet anew, for a tablet of a schema change or rollup (storage/lake/schema_change.cpp).
 * @throws Refusal when either tablet, that version, or the first version of the new tablet is missing
 */
export async function rewrite(worker: Pick<Worker, 'tablet'>, request: AlterRequest): Promise<void> {
  const { baseTabletId, tabletId, version, transactionId } = request;
  const transaction = { id: given(transactionId, 'a transaction') };
  const rows = await (await worker.tablet(baseTabletId)).rowsAt(version);
  const tablet = await worker.tablet(tabletId);
  await tablet.get(FIRST_VERSION);
  const segments = await segmentsOf(tablet, transaction, rows);
  await writeLog(tablet, logName(tabletId, transaction), { segments, rewrittenVersion: version });
}

/** Writes a log without rows for each tablet. What it changes is not kept, since these tablets have neither schemas nor settings. */
export async function alterMetadata(worker: Pick<Worker, 'tablet'>, request: AlterMetadataRequest): Promise<void> {
  const transaction = { id: given(request.transactionId, 'a transaction') };
  for (const { tabletId } of request.tablets)
    await writeLog(await worker.tablet(tabletId), logName(tabletId, transaction), { segments: [] });
}

/**
 * Keeps the log of a load under its version, until the job that fills the tablet is published. It may be asked again
 * (storage/lake/transactions.cpp, publish_log_version).
 * @throws Refusal when the log is there under neither name
 */
export async function keepLog(tablet: LakeTablet, transaction: Transaction, version: number): Promise<void> {
  const { id, folder } = tablet;
  const [name, written] = [versionLogName(id, version), await tablet.writtenBy(transaction)];
  if (written !== undefined) await writeLog(tablet, name, written);
  else if ((await folder.find(name)) === undefined) folder.missing(logName(id, transaction));
  if (transaction.hasCombinedLog !== true) await folder.remove([logName(id, transaction)]);
}

/**
 * The loads between the version that a job has rewritten and the one that it makes; none if the change is not that of such a job.
 * @throws Refusal when the log of one is missing
 */
export async function loadsDuringJob(
  { id, folder }: LakeTablet,
  change: Change | undefined,
  newVersion: number,
): Promise<readonly Change[]> {
  const loads: Change[] = [];
  for (let version = (change?.rewrittenVersion ?? newVersion) + 1; version < newVersion; version += 1) {
    const name = versionLogName(id, version);
    loads.push((await folder.find<Log>(name))?.[id] ?? folder.missing(name));
  }
  return loads;
}

/** Removes the logs that were kept for a tablet, which has a version of its own now. */
export async function removeVersionLogs({ id, folder }: LakeTablet, below: number): Promise<void> {
  const names = new Set(Array.from({ length: below }, (_, version) => versionLogName(id, version)));
  await folder.remove((await folder.names('log/')).filter((name) => names.has(name)));
}

function writeLog({ id, folder }: LakeTablet, name: string, change: Change): Promise<void> {
  return folder.write(name, { [id]: change } satisfies Log);
}
