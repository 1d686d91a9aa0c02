import type { Obeys } from '../../../model/commands/switches.ts';
import type { PublishRequest, TaskResult } from '../wire/messages/agent.ts';
import { type Status, statusCodes } from '../wire/messages/common.ts';
import type { Life } from './machine.ts';

/** What switches do to publications. */
export type ObeyedByPublications = Obeys<'publish', { 'publish stalls': true }>;

/** Gives the rows of a transaction their versions, and reports those of all tablets of its partitions (agent/publish_version.cpp). */
export async function publish(
  { machine, context, signal }: Life,
  { transactionId, partitions, isSynchronous }: PublishRequest,
): Promise<TaskResult & { readonly status?: Status }> {
  const { storage, switches } = machine;
  const due = new Map(partitions.map(({ partitionId, version }) => [partitionId, version]));
  const concerned = () =>
    [...storage.tablets].flatMap(([tabletId, tablet]) => {
      const version = due.get(tablet.identity.partitionId);
      return version === undefined ? [] : [{ tabletId, tablet, version }];
    });
  const tabletIds = concerned().map(({ tabletId }) => tabletId);
  await switches.outwait('publish stalls', tabletIds, signal);
  const targets = concerned();
  const broken = targets.filter(
    ({ tabletId, tablet }) =>
      tablet.writers.has(transactionId) ||
      (switches.has('publish fails', tabletId) && tablet.pending.has(transactionId)),
  );
  const published = targets.filter(
    (each) => !broken.includes(each) && each.tablet.publish(transactionId, each.version),
  );
  for (const { tablet } of published) {
    storage.log.sync(tablet.disk);
    context.witness.holds(machine, tablet);
  }
  // A tablet that lags counts as failed only if the backend had nothing at all to publish.
  const judged = isSynchronous === true && published.length === 0 ? targets : broken;
  const failed = judged.filter(({ tablet, version }) => tablet.copy.version < version);
  return {
    ...(broken.length > 0 && { status: { code: statusCodes.runtimeError, messages: ['publish_txn failed'] } }),
    published,
    versions: targets.map(({ tabletId, tablet }) => ({ tabletId, version: tablet.copy.version })),
    failedTablets: failed.length > 0 ? failed.map(({ tabletId }) => tabletId) : undefined,
  };
}
