import { tabletsOfTable } from '../../../model/operations/lookup.ts';
import { backendNamed } from '../../../model/replication/draft.ts';
import { backendOfId, tabletRefOf } from '../chaos/chaosArguments.ts';
import { stopsWrites } from '../clusters/backendSettings.ts';
import { type Cluster, run } from '../clusters/cluster.ts';
import { textOfLiteral } from '../data/literals.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, ok, refusal, textRows } from '../replies/index.ts';
import { carryOut, type Session, takeChoices } from '../session/session.ts';
import type { Select, StatementOf } from '../sql/index.ts';
import { executeSelect } from './select.ts';

/** UPDATE information_schema.be_configs, by which writes can be made to fail. */
export function updateBackendConfigs(session: Session, { table, column, value, where }: StatementOf<'update'>): Reply {
  const name = `${table.database ?? session.database}.${table.table}.${column}`;
  if (name.toLowerCase() !== 'information_schema.be_configs.value')
    throw analyzing('This server can only update the column VALUE of information_schema.be_configs');
  const text = textOfLiteral(value) ?? '';
  if (!/^-?\d{1,9}$/.test(text)) throw refusal(`set config failed: '${text.slice(0, 80)}' is no whole number`);
  const chosen = executeSelect(session, allOf(table, where));
  for (const [id, item] of chosen.kind === 'rows' ? chosen.rows : []) set(session, String(id), String(item), text);
  return ok;
}

function allOf(table: StatementOf<'update'>['table'], where: Select['where']): Select {
  const from = { table, partitions: null, tablets: [], replicas: [], alias: null, joins: [] };
  const unchanged = { distinct: false, groupBy: [], having: null, orderBy: [], limit: null };
  return { kind: 'select', items: [{ kind: 'star', table: null }], from, where, ...unchanged };
}

function set(session: Session, id: string, item: string, value: string): void {
  const { backendSettings } = session.cluster;
  const backend = backendOfId(session, id);
  const before = backendSettings.get(backend);
  const settings = new Map(before).set(item, value);
  backendSettings.set(backend, settings);
  if (stopsWrites(settings) !== stopsWrites(before))
    carryOut(session, { do: 'failWrites', backend, on: stopsWrites(settings) });
}

const call = /\bStorageEngine\.(drop_tablet|do_compaction)\(\s*(\d+)\s*[,)]/;

/** ADMIN EXECUTE ON a backend. Nothing is run: the two calls that make faults are recognized in the script. */
export function executeOnBackend(session: Session, { backendId, script }: StatementOf<'adminExecute'>): Reply {
  const backend = backendOfId(session, backendId);
  const [, method, tabletId] = call.exec(script) ?? [];
  if (tabletId === undefined)
    throw refusal('This server knows only scripts that call StorageEngine.drop_tablet or StorageEngine.do_compaction');
  const kind = method === 'drop_tablet' ? 'loseReplica' : 'compact';
  if (kind === 'loseReplica') keepFiles(session.cluster, tabletId, backend);
  const outcome = run(session.cluster, { do: kind, ...tabletRefOf(session, tabletId), backend }, takeChoices(session));
  // A script that fails is no error in a release either: it prints why.
  return textRows(['result'], [[outcome.kind === 'refused' ? `Not found: ${outcome.message}` : 'OK']]);
}

function keepFiles({ release, state }: Cluster, tabletId: string, name: string): void {
  const tablet = state.tables
    .flatMap((table) => tabletsOfTable(state, table))
    .find(({ id }) => id === Number(tabletId));
  const backend = backendNamed(state, name);
  if (tablet !== undefined && backend?.running === true) release?.losses.keepFiles(tablet, backend);
}
