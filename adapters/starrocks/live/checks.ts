import type { Check, Finding } from '../../check.ts';
import { askTexts, mustDo } from '../connection/ask.ts';
import type { Target } from '../connection/target.ts';
import type { Wire } from '../connection/wire.ts';
import { volumes } from '../sharedData/catalog.ts';
import { createLocations } from '../sharedData/locations.ts';
import { quoted } from '../statements/quoting.ts';
import { configOf, discover } from './discovery.ts';
import { frontendsOf, leaderConnections } from './frontends.ts';
import { newHomes, runOf } from './homes.ts';
import { readClock } from './targetClock.ts';

/** More than that between the clocks makes the times of a report hard to find in the logs of the target. */
const SKEW_MS = 2_000;

/** What is looked at on a StarRocks that runs, each on a connection of its own. */
export function liveChecks(target: Target): readonly Check[] {
  const open = leaderConnections(target);
  const check = (name: string, look: (wire: Wire) => Promise<Finding>): Check => ({
    name,
    run: async () => {
      const wire = await open();
      try {
        return await look(wire);
      } finally {
        wire.close();
      }
    },
  });
  return [
    check('frontends', leader),
    check('backends', backends),
    check('rights', (wire) => rights(wire, open)),
    check('clock', clock),
    check('other runs', otherRuns),
  ];
}

async function leader(wire: Wire): Promise<Finding> {
  const frontends = await frontendsOf(wire);
  const found = frontends.map(
    ({ host, port, isLeader, isAlive, version }) =>
      `${host}:${port} ${version}${isLeader ? ', the leader' : ''}${isAlive ? '' : ', not alive'}`,
  );
  const areAllAlive = frontends.every(({ isAlive }) => isAlive);
  return { level: areAllAlive ? 'ok' : 'warning', found: found.join('; ') };
}

async function backends(wire: Wire): Promise<Finding> {
  const { topology, strangers } = await discover(wire, undefined);
  const names = strangers.map(({ database }) => database).join(', ');
  const others = names === '' ? 'no tables of others' : `with tables of others in ${names}`;
  const { sharedData } = topology;
  if (sharedData !== undefined) {
    return { level: 'ok', found: `none: shared data, ${sharedData.computeNodes.length} compute nodes, ${others}` };
  }
  const found = `${topology.backends.length} alive, ${others}`;
  if (topology.backends.length >= 4) return { level: 'ok', found };
  return { level: 'warning', found, advice: 'with less than 4 backends a lost replica of three finds no other place' };
}

/** Does all that needs a right, in a database of its own. */
async function rights(wire: Wire, open: () => Promise<Wire>): Promise<Finding> {
  const home = quoted(newHomes(Date.now() / 1000).next());
  const isShared = (await configOf(wire)).get('run_mode') === 'shared_data';
  const ofReplicas = [
    `ALTER TABLE ${home}.t SET ("write_quorum" = "ONE")`,
    `ADMIN SHOW REPLICA STATUS FROM ${home}.t`,
    `DROP TABLE ${home}.t FORCE`,
  ];
  const ofSharedData = [
    `CREATE VIEW ${home}.v AS SELECT k FROM ${home}.t`,
    `DROP VIEW ${home}.v`,
    `DROP TABLE ${home}.t`,
  ];
  const statements = [
    `CREATE DATABASE ${home}`,
    `CREATE TABLE ${home}.t (p INT, k INT, v VARCHAR(64)) DUPLICATE KEY(p, k) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("replication_num" = "1")`,
    `INSERT INTO ${home}.t VALUES (0, 0, "")`,
    `SELECT p, k, v FROM ${home}.t`,
    ...(isShared ? ofSharedData : ofReplicas),
  ];
  try {
    for (const sql of statements) {
      const answer = await wire.ask(sql);
      if (answer.kind !== 'error') continue;
      const found = `"${sql.split(' ', 3).join(' ')}" is refused (${answer.errno}: ${answer.message})`;
      return { level: 'failure', found, advice: 'grant the user what docs/starrocksManual/mysql.md#rights lists' };
    }
    if (isShared && !(await volumes(wire, createLocations('', ''))).some(({ isDefault }) => isDefault)) {
      const found = 'the default storage volume cannot be seen';
      return { level: 'failure', found, advice: 'grant the user USAGE ON ALL STORAGE VOLUMES' };
    }
    return { level: 'ok', found: 'databases and tables can be made, written and dropped' };
  } finally {
    // What stays behind would count as somebody else's tables in every later check.
    const cleaner = wire.isOpen() ? wire : await open();
    await mustDo(cleaner, `DROP DATABASE IF EXISTS ${home} FORCE`).finally(() => cleaner.close());
  }
}

async function clock(wire: Wire): Promise<Finding> {
  const now = await readClock(wire);
  const skewMs = now() - Date.now();
  const found = `${(Math.abs(skewMs) / 1000).toFixed(1)} s ${skewMs < 0 ? 'behind' : 'ahead of'} this machine`;
  if (Math.abs(skewMs) <= SKEW_MS) return { level: 'ok', found };
  return { level: 'warning', found, advice: 'times in reports are those of the target' };
}

async function otherRuns(wire: Wire): Promise<Finding> {
  const runs = new Set((await askTexts(wire, 'SHOW DATABASES')).flatMap((name) => runOf(name) ?? []));
  if (runs.size < 2) return { level: 'ok', found: 'none' };
  return {
    level: 'warning',
    found: [...runs].map((run) => `tabletproof_${run}`).join(', '),
    advice: 'runs side by side disturb each other’s faults',
  };
}
