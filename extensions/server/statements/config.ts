import {
  type Setting,
  setConfig as setItem,
  configureAtStart as setItemAtStart,
} from '../../../model/replication/config.ts';
import { type ConfigItem, configItems, kept, parsed } from '../../../model/replication/configItems.ts';
import { done, refused } from '../../../model/replication/outcomes.ts';
import type { State } from '../../../model/replication/state.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { choiceTape } from '../../../model/util/choiceTape.ts';
import { type ConfigRow, configView } from '../../../model/views/replication.ts';
import { type Cluster, change, run } from '../clusters/cluster.ts';
import type { SharedCluster } from '../clusters/sharedData.ts';
import { isLikeName } from '../data/like.ts';
import type { Reply } from '../protocol/index.ts';
import { accept, analyzing, ok, viewRows } from '../replies/index.ts';
import { carryOut, carryOutChange, type Session } from '../session/session.ts';
import type { StatementOf } from '../sql/index.ts';

/** ADMIN SHOW FRONTEND CONFIG: items by their names, older ones included (configuration.md). */
export function showConfig({ cluster }: Session, { pattern }: StatementOf<'adminShowFrontendConfig'>): Reply {
  const { state, shared } = cluster;
  const matches = ({ name, alias }: ConfigItem): boolean =>
    pattern === null || isLikeName(name, pattern) || (alias !== undefined && isLikeName(alias, pattern));
  const own = shared === undefined ? noValues : snapshotValues(shared);
  const rows = configItems.filter(matches).map((item): ConfigRow => configRow(item, state, own.get(item.name)));
  const ofReports = [...(cluster.release?.reports.items ?? [])]
    .filter(([name]) => pattern === null || isLikeName(name, pattern))
    .map(([name, seconds]) => configRow(kept(name, 'long', seconds), state));
  return viewRows(
    configView,
    [...rows, ...ofReports].sort((one, other) => (one.Key < other.Key ? -1 : 1)),
    state.profile,
  );
}

/** ADMIN SET FRONTEND CONFIG: one item at a time. */
export function setConfig(session: Session, { properties }: StatementOf<'adminSetFrontendConfig'>): Reply {
  const [property] = properties;
  if (properties.length !== 1 || property === undefined) throw analyzing('config parameter size is not equal to 1');
  const setting = { name: property.key, value: property.value };
  const ofReports = setForReports(session.cluster, setting);
  if (ofReports !== undefined) accept(ofReports);
  else if (isForMachine(session.cluster, setting)) carryOut(session, { do: 'setConfig', ...setting });
  else carryOutChange(session, (draft) => setItem(draft, setting));
  return ok;
}

/** Sets an item in the file that an FE reads when it starts, which may also hold what cannot be set later. */
export function configureAtStart(cluster: Cluster, setting: Setting): Outcome {
  const ofReports = setForReports(cluster, setting);
  if (ofReports !== undefined) return ofReports;
  const choose = choiceTape([]);
  return cluster.shared !== undefined && isForMachine(cluster, setting)
    ? run(cluster, { do: 'setConfig', ...setting }, choose)
    : change(cluster, choose, (draft) => setItemAtStart(draft, setting));
}

/** Sets an item about tablet reports, of which the model knows nothing; undefined when it is none. */
function setForReports({ release }: Cluster, { name, value }: Setting): Outcome | undefined {
  if (release?.reports.items.has(name) !== true) return undefined;
  const seconds = parsed('long', value);
  if (seconds === undefined) return refused(`Failed to set config '${name}'. err: For input string: "${value}"`);
  release.reports.items.set(name, Number(seconds));
  return done;
}

/** The machine of a cluster with shared data knows the items about snapshots only; all others are kept beside it. */
function isForMachine({ shared }: Cluster, { name }: Setting): boolean {
  return shared === undefined || snapshotValues(shared).has(name);
}

const noValues: ReadonlyMap<string, string> = new Map();

/** The items about snapshots, which only a cluster with shared data goes by (S03; snapshots.md#interval). */
function snapshotValues({ rules, state }: SharedCluster): ReadonlyMap<string, string> {
  const { config, intervalAtStartMs } = state;
  return new Map([
    [
      'automated_cluster_snapshot_interval_seconds',
      String(rules.intervalMs(config.intervalMs, intervalAtStartMs) / 1000),
    ],
    ['max_historical_automated_cluster_snapshot_jobs', String(config.historyLimit)],
    ['run_mode', 'shared_data'],
  ]);
}

function configRow({ name, alias, type, value, isMutable }: ConfigItem, state: State, own?: string): ConfigRow {
  return {
    Key: name,
    AliasNames: `[${alias ?? ''}]`,
    Value: own ?? value(state.config),
    Type: type,
    IsMutable: isMutable,
    Comment: '',
  };
}
