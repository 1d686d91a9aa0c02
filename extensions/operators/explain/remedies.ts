/**
 * The steps that `explain` can advise an operator to take, each with its text and its SQL statements.
 */

import { doubleQuoted } from '../../../adapters/starrocks/statements/quoting.ts';
import { grouped } from '../../../model/util/lists.ts';
import { counted } from '../../../reports/text.ts';
import { type Evidence, type Home, mayBeSame, type SeenTablet, tableOf } from './evidence/index.ts';
import type { Measure } from './forecast/forecast.ts';
import type { Step } from './problem.ts';
import { adviceForDead, objectionIn } from './problems/heartbeats.ts';
import type { Setting, Statement } from './statements.ts';
import { backendsText, distinct, ofBackends } from './words.ts';

/** Turns an action that has helped in the model into the step that an operator takes on the real cluster. */
export function stepOf(evidence: Evidence, { act, backends, count }: Measure, tablets: readonly SeenTablet[]): Step {
  if (act === 'start backends') return startBackendsStep(evidence, backends);
  if (act === 'cancel decommission') return cancelDecommissionStep(evidence, backends);
  if (act === 'add backends') return addition(count);
  if (act === 'free disks') return roomOn(backends);
  if (act !== 'end schema change') return fixBackendsStep(backends);
  const stateAt = (home: Home) =>
    evidence.catalog.tables.findLast((table) => mayBeSame(table.home, home))?.home.tableState;
  return endingOfChanges(
    distinct(tablets.map(({ home }) => home)).map((home) => ({ ...home, tableState: stateAt(home) })),
  );
}

/** Advises adding backends. */
export function addition(count = 1): Step {
  const text = `add ${counted(count, 'backend')} on ${count === 1 ? 'a host of its own' : 'hosts of their own'}`;
  return { act: 'add backends', count, text, statements: [`ALTER SYSTEM ADD BACKEND ${ANY_ADDRESS}`] };
}

/** Advises looking for the error of backends that are alive, but fail their work. */
export function fixBackendsStep(backends: readonly number[]): Step {
  const text = `look for the error in be.WARNING of ${backendsText(backends)}, and fix it or restart the backend`;
  return { act: 'mend backends', backends, text };
}

/** Advises making room on disks. It never suggests emptying the trash of a backend, which may have the last copy of a tablet. */
export function roomOn(backends: readonly number[]): Step {
  const text = `make room on the disks of ${backendsText(backends)}: enlarge them, or move logs and files of other programs elsewhere`;
  return { act: 'free disks', backends, text };
}

/** What CANCEL calls the job that puts a table into each state. It is refused for any other job. */
const jobs = { SCHEMA_CHANGE: 'COLUMN', WAITING_STABLE: 'COLUMN', ROLLUP: 'ROLLUP', OPTIMIZE: 'OPTIMIZE' } as const;

/** Advises ending the schema changes of these tables. Without a table, the statement has a placeholder for its name. */
export function endingOfChanges(homes: readonly Home[]): Step {
  const tables: readonly Home[] = homes.length === 0 ? [{}] : homes;
  const statements = tables.flatMap(({ tableState = 'SCHEMA_CHANGE', ...home }) =>
    Object.entries(jobs)
      .filter(([state]) => state === tableState)
      .map(([, job]): Statement => `CANCEL ALTER TABLE ${job} FROM ${tableOf(home) ?? '<table>'}`),
  );
  const isPlain = tables.every(({ tableState }) => tableState === 'SCHEMA_CHANGE');
  const kinds = '; CANCEL must name the kind of the job: COLUMN, ROLLUP or MATERIALIZED VIEW';
  // A restore that is cancelled late leaves a damaged table.
  const text = `wait for the job on the table to end${statements.length === 0 ? '' : `, or cancel it${isPlain ? '' : kinds}`}`;
  return { act: 'end schema change', text, statements: distinct(statements) };
}

const ANY_ADDRESS = '"<host>:<heartbeat port>"';

/** Advises keeping backends that are being decommissioned. */
export function cancelDecommissionStep({ backends }: Evidence, ids: readonly number[]): Step {
  const addresses = ids.map((id) => {
    const backend = backends.find((each) => each.id === id);
    const port = backend?.row.id('HeartbeatPort');
    return backend?.host === undefined || port === undefined ? ANY_ADDRESS : doubleQuoted(`${backend.host}:${port}`);
  });
  const statement: Statement = `CANCEL DECOMMISSION BACKEND ${addresses.join(', ')}`;
  return { act: 'cancel decommission', backends: ids, text: `keep ${backendsText(ids)}`, statements: [statement] };
}

export function settingStep(text: string, names: Setting | Setting[], value: number | boolean): Step {
  const statements = [names].flat().map((name): Statement => `ADMIN SET FRONTEND CONFIG ("${name}" = "${value}")`);
  return { act: 'change setting', text, statements };
}

/** For a scheduler whose memory is wrong: only the leader has its tasks and slots. */
export const restartLeader: Step = {
  act: 'restart leader',
  text: 'restart the leader FE, which forgets all tasks and slots; this is a fault of StarRocks, so report it too',
};

/** A disk that is offline may have the only copy of a tablet, so it is not simply replaced. */
export function diskReturn(disks: Evidence['disks']): Step {
  const backends = distinct(disks.flatMap(({ backendId }) => backendId ?? []));
  const text = `bring the disk${ofBackends(backends)} back with its data: check its mount and its permissions, and restart the backend, whose next report clears the mark of replicas that are intact`;
  return { act: 'free disks', backends, text };
}

/** Advises starting dead backends. One that counts as dead may already be running, or be unable to start, and then gets other advice. */
export function startBackendsStep({ backends, messages }: Evidence, ids: readonly number[]): Step {
  const rowOf = (id: number) => backends.find((each) => each.id === id)?.row;
  const allRun = ids.every((id) => objectionIn(rowOf(id)));
  const groups = grouped(ids, (id) => adviceForDead(rowOf(id), messages) ?? '');
  const texts = [...groups].map(([advice, same]) =>
    advice ? `for ${backendsText(same)}, ${advice}` : `start ${backendsText(same)} again`,
  );
  return { act: allRun ? 'mend backends' : 'start backends', backends: ids, text: texts.join('; ') };
}
