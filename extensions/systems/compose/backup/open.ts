/**
 * Turns the backup service of a compose file into a driver of a backup job. Each time the driver is opened, it starts a
 * new, confined copy of the file.
 */

import { TargetError } from '../../../../adapters/adapter.ts';
import { messageOf } from '../../../../fixtures/errors.ts';
import { listed } from '../../../../reports/outline/sentences.ts';
import { durations } from '../../../host/durations.ts';
import { Scope } from '../../../host/processes/scope.ts';
import type { Backups } from '../../backups/driver.ts';
import { serviceBackups } from '../../backups/service.ts';
import type { OpenSystem } from '../../scenarios/driver.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import { openClient } from '../clients.ts';
import { jobsOf } from '../copies.ts';
import { backupFaults } from '../file/backup.ts';
import { FirstStart, startEmpty } from '../firstStart.ts';
import { designOf } from '../roles.ts';
import type { Blueprint } from '../stack.ts';
import { runSetup } from '../startup.ts';
import { KitBucket } from './bucket.ts';
import { BackupCommands } from './commands.ts';
import { DatabaseNode } from './database.ts';
import { FileVolumes } from './fileVolumes.ts';
import type { BackupLayout } from './layout.ts';
import { ComposeListings } from './listings.ts';
import { ComposeNights } from './nights.ts';
import type { Parts } from './parts.ts';
import { Sample, SPARE_ID } from './sample.ts';
import { Structure } from './structure.ts';
import { Uploads } from './uploads.ts';
import { Volumes } from './volumes.ts';

/** A backup without files has no use for the fault that concerns them. */
const faultsOf = ({ fileFolders }: BackupLayout) =>
  backupFaults.filter((fault) => fault !== 'uploading' || fileFolders.length > 0);

/** The faults that the engine, the store or the block leave out, with the reasons. */
function faultsLeftOut({ obstacles }: Blueprint, layout: BackupLayout): Readonly<Record<string, string>> {
  const { backup, cluster, readsFiles, mayReplayLog } = layout;
  const noHold = readsFiles ? obstacles.loopDevices : obstacles.firewall;
  const declared = Object.entries({ ...cluster.block.notPromised, ...backup.notPromised });
  const { loopDevices } = obstacles;
  const reasons: Readonly<Record<string, string>> = {
    ...(noHold && { dying: noHold, kill: noHold }),
    ...(loopDevices && { 'full-disk': loopDevices, power: loopDevices, uploading: loopDevices }),
    ...(mayReplayLog && {
      uploading: 'a restore replays the log of the database, which no copy of files keeps up with',
    }),
    ...Object.fromEntries(declared),
  };
  return Object.fromEntries(
    Object.entries(reasons).filter(([name]) => faultsOf(layout).some((fault) => fault === name)),
  );
}

function notesOn({ backup, node, isOffline, usesKitBucket, fileFolders }: BackupLayout): readonly string[] {
  const how = isOffline ? `onto the empty disk of ${node}, which was started afterwards` : `into a new, empty ${node}`;
  const compared =
    fileFolders.length === 0
      ? 'Nothing but that database was compared.'
      : `The files in ${listed(fileFolders)} were restored with it, and compared with its rows.`;
  return [
    `The backups of ${backup.service} were restored ${how} (see offline under backup). ${compared}`,
    'The backups were taken to outlive the disk of the database. On the same machine, they may not.',
    ...(usesKitBucket ? ["The kit's own bucket stood in for any that the variables name."] : []),
  ];
}

/** The members of the driver that the block declares. */
function declarationsOf(blueprint: Blueprint, layout: BackupLayout) {
  const { backup, cluster } = layout;
  const { keep = 1, keepDays, notPromised = {} } = backup;
  const without = faultsLeftOut(blueprint, layout);
  const ids = propertiesOf(serviceBackups).map(({ id }) => id);
  return {
    service: backup.service,
    systemName: `the backup by ${backup.service}`,
    isFromFile: true,
    storesFiles: true,
    overlaps: false,
    keep: keep === 'all' ? 1 : keep,
    ...(keep === 'all' ? { keepsAll: true } : keepDays && { keepDays }),
    jobs: jobsOf(blueprint),
    settleMs: Math.max(cluster.block.settleMs ?? 0, durations.composeBackup.settleMs),
    faults: faultsOf(layout),
    without,
    machineLimits: Object.keys(without).filter((name) => Object.values(blueprint.obstacles).includes(without[name])),
    notPromised: Object.fromEntries(Object.entries(notPromised).filter(([name]) => ids.includes(name))),
    withoutBackup: layout.withoutBackup,
    notes: notesOn(layout),
  };
}

async function startParts(starts: FirstStart, layout: BackupLayout, settleMs: number): Promise<Parts> {
  Scope.host()?.leave('containers');
  const bucket = layout.usesKitBucket ? await KitBucket.start() : undefined;
  // A first start may already archive its log into the bucket, which each copy has for itself.
  const { stack } = await (bucket ? startEmpty(starts.blueprint, bucket.amend) : starts.startCopy());
  await bucket?.serve(stack);
  const { client: scout } = await openClient(stack, {});
  await runSetup(stack, scout, layout.cluster.setup);
  const { roles } = await designOf(stack, scout);
  await scout.close();
  const volumes = new Volumes(stack, layout);
  await volumes.addScripts();
  const files = new FileVolumes(stack, layout, volumes);
  await files.create();
  const database = new DatabaseNode(stack, layout, roles, volumes, settleMs);
  await database.keepEmptyState();
  return {
    layout,
    stack,
    commands: new BackupCommands(stack, layout),
    database,
    sample: new Sample(),
    structure: new Structure(layout.cluster.protocol.name, database),
    volumes,
    files,
    uploads: new Uploads(files),
    bucket,
  };
}

async function openCopy(starts: FirstStart, layout: BackupLayout, isFirst: boolean): Promise<Backups> {
  const declarations = declarationsOf(starts.blueprint, layout);
  const parts = await startParts(starts, layout, declarations.settleMs);
  const { commands, database, stack } = parts;
  const operations = await database.live();
  if (isFirst) {
    await operations.write(SPARE_ID);
    await database.expectLosable();
    await database.live();
  }
  await parts.structure.create(layout.cluster.login.writer?.user);
  const { failure } = await commands.attempt('setup');
  if (failure !== undefined) throw commands.mistake(failure.message);
  const listings = new ComposeListings(parts);
  const nights = new ComposeNights(parts, listings);
  async function unlock(): Promise<void> {
    await database.live();
    await commands.attempt('unlock');
  }
  return {
    ...declarations,
    ...(operations.serverVersion !== undefined && { serverVersion: operations.serverVersion }),
    ...(layout.backup.unlock !== undefined && { unlock }),
    renewSource: nights.renewSource,
    backup: nights.backup,
    list: listings.list,
    intercept: nights.intercept,
    killRun: nights.killRun,
    endFault: nights.endFault,
    crashDisk: nights.crashDisk,
    hasSourceFaultStruck: () => nights.hasFaultStruck,
    deny: (request, on) => nights.fill(request === 'put' && on),
    // A full disk does not count the writes that it refuses.
    denied: () => 0,
    close: () => database.disconnect().then(() => stack.close()),
  };
}

/** Opens the backup job of a compose file. The blueprint is that of the layout's cluster. */
export function backupService(blueprint: Blueprint, layout: BackupLayout): OpenSystem<Backups> {
  const idle = [layout.backup.service, layout.restorer].filter((service) => service !== layout.node);
  const starts = new FirstStart(blueprint, idle);
  let copies = 0;
  return () => {
    copies += 1;
    return openCopy(starts, layout, copies === 1).catch((error: unknown) =>
      Promise.reject(new TargetError('unable', messageOf(error))),
    );
  };
}
