import { doubleQuoted } from '../../adapters/starrocks/statements/quoting.ts';
import { grouped } from '../../model/lists.ts';
import { counted } from '../../reports/text.ts';
import type { Evidence } from './evidence/evidence.ts';
import type { Home } from './evidence/homes.ts';
import type { SeenTablet } from './evidence/tablets.ts';
import type { Measure } from './forecast/forecast.ts';
import type { Step } from './problem.ts';
import { adviceForDead, objectionIn } from './problems/heartbeats.ts';
import { tableOf } from './questions.ts';
import { backendsText, distinct } from './words.ts';

/** What the model was made to do, as an operator does it to these tablets. */
export function stepOf(
  evidence: Evidence,
  measure: Omit<Measure, 'commands' | 'cause'>,
  tablets: readonly SeenTablet[],
): Step {
  const { act, backends, count = 1 } = measure;
  const [step, them] = [{ act, backends }, backendsText(backends)];
  const homes = tablets.map(({ home }) => home);
  switch (act) {
    case 'start backends':
      return revival(evidence, backends);
    case 'cancel decommission':
      return {
        ...step,
        text: `keep ${them}`,
        statements: [`CANCEL DECOMMISSION BACKEND ${addressesOf(evidence, backends)}`],
      };
    case 'add backends':
      return {
        act,
        count,
        text: `add ${counted(count, 'backend')} on ${count === 1 ? 'a host of its own' : 'hosts of their own'}`,
        statements: [`ALTER SYSTEM ADD BACKEND ${ANY_ADDRESS}`],
      };
    case 'free disks':
      return {
        ...step,
        text: `make room on the disks of ${them}, or give ${backends.length === 1 ? 'it' : 'them'} more`,
      };
    case 'end schema change':
      return endingOfChanges(homes);
    case 'mark as ok':
      return {
        ...step,
        text: 'take back the marks that an operator has set',
        statements: tablets.flatMap(unmarking),
        risk: 'If a replica was marked because it is damaged, the damage is read and copied.',
      };
    case 'lower quorum':
      return {
        act,
        text: 'let one replica be enough, and set the quorum back once the load is visible',
        statements: onTables(homes, (table) => `ALTER TABLE ${table} SET ("write_quorum" = "ONE")`),
        risk: 'Until the others are repaired, a load may lie on one backend only.',
      };
    case 'drop backends':
      return {
        ...step,
        text: `drop ${them}`,
        statements: [`ALTER SYSTEM DROP BACKEND ${addressesOf(evidence, backends)}`],
      };
    default:
      return { ...step, text: `look for the error in be.WARNING of ${them}, and fix it or restart the backend` };
  }
}

export function endingOfChanges(homes: readonly Home[]): Step {
  return {
    act: 'end schema change',
    text: 'wait for the change of the table to end, or cancel it',
    statements: onTables(homes, (table) => `CANCEL ALTER TABLE COLUMN FROM ${table}`),
  };
}

const ANY_ADDRESS = '"<host>:<heartbeat port>"';

function addressesOf({ backends }: Evidence, ids: readonly number[]): string {
  const addresses = ids.map((id) => {
    const backend = backends.find((each) => each.id === id);
    const port = backend?.row.id('HeartbeatPort');
    return backend?.host === undefined || port === undefined ? ANY_ADDRESS : doubleQuoted(`${backend.host}:${port}`);
  });
  return addresses.join(', ');
}

function onTables(homes: readonly Home[], statementFor: (table: string) => string): readonly string[] {
  const tables = distinct(homes).map((home) => tableOf(home) ?? '<table>');
  return distinct(tables.length === 0 ? ['<table>'] : tables).map(statementFor);
}

function unmarking({ id, replicas }: SeenTablet): readonly string[] {
  const marked = replicas.filter(({ setBadForce }) => setBadForce);
  const properties = marked.map(({ backendId }) => `"tablet_id" = "${id || '<id>'}", "backend_id" = "${backendId}"`);
  return properties.map((replica) => `ADMIN SET REPLICA STATUS PROPERTIES (${replica}, "status" = "ok")`);
}

export function settingStep(text: string, name: string, value: string): Step {
  return { act: 'change setting', text, statements: [`ADMIN SET FRONTEND CONFIG ("${name}" = "${value}")`] };
}

/** For a scheduler whose memory is wrong: only the leader has its tasks and slots. */
export const restartLeader: Step = {
  act: 'restart leader',
  text: 'restart the leader FE, which forgets all tasks and slots; this is a fault of StarRocks, so report it too',
};

/** A disk that is offline may have the only copy of a tablet, so it is not simply replaced. */
export function diskReturn(disks: Evidence['disks']): Step {
  const backends = distinct(disks.flatMap(({ backendId }) => backendId ?? []));
  const of = backends.length === 0 ? '' : ` of ${backendsText(backends)}`;
  const text = `bring the disk${of} back with its data: check its mount and its permissions, and restart the backend, whose next report clears the mark of replicas that are intact`;
  return { act: 'free disks', backends, text };
}

/** A backend that counts as dead may be running already. */
function revival({ backends }: Evidence, ids: readonly number[]): Step {
  const rowOf = (id: number) => backends.find((each) => each.id === id)?.row;
  const allRun = ids.every((id) => objectionIn(rowOf(id)?.text('ErrMsg')) !== undefined);
  const groups = grouped(ids, (id) => adviceForDead(rowOf(id)) ?? '');
  const text = [...groups]
    .map(([advice, same]) =>
      advice === '' ? `start ${backendsText(same)} again` : `for ${backendsText(same)}, ${advice}`,
    )
    .join('; ');
  return { act: allRun ? 'mend backends' : 'start backends', backends: ids, text };
}
