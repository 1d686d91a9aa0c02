import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Restore } from '../../../../model/snapshot/commands.ts';
import { TargetError } from '../../../adapter.ts';
import { closingOnError, type Pool } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { cell, rows } from '../../sharedData/catalog.ts';
import { type RestoreFacts, restoreFileText } from '../../sharedData/restoreFile.ts';
import { configOf } from '../discovery.ts';
import { eventually, patiently } from '../patience.ts';
import type { Site } from '../site.ts';
import { computeNodesOf } from './computeNodes.ts';
import { sharedStrangersOf } from './discovery.ts';

/** How long an FE may take until it answers once it was started. */
const START_MS = 60_000;
/** So many heartbeats later every node is known to be alive. */
const HEARTBEATS = 10;
/** What a release waits for a heartbeat when it does not say. */
const HEARTBEAT_SECONDS = 5;

/**
 * Has the whole cluster restored, by the program that the user has for it, and waits until it is back.
 * @param wire to the cluster as it is; it is closed
 * @param facts from what it is restored
 * @returns a connection to the restored cluster
 * @throws TargetError when somebody else has tables there now, or it does not work; what has become of the cluster is not known then
 */
export async function restoreCluster(site: Site, wire: Wire, command: Restore, facts: RestoreFacts): Promise<Wire> {
  const { faults, homes } = site;
  const strangers = (await sharedStrangersOf(wire)).filter(({ database }) => !database.startsWith(homes.prefix));
  if (strangers.length > 0) {
    const names = strangers.map(({ database }) => database).join(', ');
    throw new TargetError('unable', `somebody has made tables in ${names}, which a restore would take away`);
  }
  const returns = await beforeOutage(site, wire);
  await withFile(restoreFileText(command, facts), async (file) => faults?.restore?.(file, facts.leader));
  wire.close();
  return returns();
}

/** Waits until a cluster is back with the nodes that it had, and gives a connection to it. */
export type Return = () => Promise<Wire>;

/** Notes the nodes of a cluster whose FE is about to be stopped. */
export async function beforeOutage({ pool }: Site, wire: Wire): Promise<Return> {
  const nodes = await nodesOf(wire);
  const heartbeatSeconds = Number((await configOf(wire)).get('heartbeat_timeout_second') ?? HEARTBEAT_SECONDS);
  return () => returned(pool, nodes, HEARTBEATS * heartbeatSeconds * 1000);
}

/** The file holds keys, so that nobody else may read it and it goes as soon as it was used. */
async function withFile(text: string, use: (file: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-restore-'));
  try {
    const file = join(folder, 'cluster_snapshot.yaml');
    writeFileSync(file, text, { mode: 0o600 });
    await use(file);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Frontends and compute nodes, which may share a host, and whether they are alive. */
async function nodesOf(wire: Wire): Promise<ReadonlyMap<string, boolean>> {
  const frontends = await rows(wire, 'SHOW FRONTENDS');
  return new Map([
    ...frontends.map((row) => [`frontend ${cell(row, 'IP')}`, cell(row, 'Alive').toLowerCase() === 'true'] as const),
    ...(await computeNodesOf(wire)).map(({ host, isAlive }) => [`compute node ${host}`, isAlive] as const),
  ]);
}

/**
 * Tables can be read once the nodes are known to be alive. Those that are not listed may only be late; when they stay away, that is
 * for the properties to judge.
 */
async function returned(pool: Pool, before: ReadonlyMap<string, boolean>, heartbeatsMs: number): Promise<Wire> {
  const wire = await patiently(() => answering(pool), START_MS);
  const names = [...before].flatMap(([name, isAlive]) => (isAlive ? [name] : []));
  let away: readonly string[] = [];
  await eventually(heartbeatsMs, async () => {
    const nodes = await nodesOf(wire);
    away = names.filter((name) => nodes.get(name) === false);
    return names.every((name) => nodes.get(name) === true) ? 'all' : undefined;
  });
  if (away.length === 0) return wire;
  wire.close();
  throw new TargetError('timeout', `${away.join(', ')} did not come back to life after the FE was started`);
}

/** What was connected before the start is not any more, and does not know it yet. */
async function answering(pool: Pool): Promise<Wire> {
  const wire = await pool.take();
  await closingOnError(wire, () => nodesOf(wire));
  return wire;
}
