import { listing } from '../../../model/operations/answer.ts';
import { backendRows } from '../../../model/operations/backendRows.ts';
import { shownBackendsView } from '../../../model/operations/views.ts';
import { clockOf, leaderStartOf } from '../../../model/snapshot/draft.ts';
import { time } from '../../../model/views/columns.ts';
import type { Cell, Reply } from '../protocol/index.ts';
import { textRows } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import { releaseOf } from '../session/variables.ts';
import { reply } from './answers.ts';

/** SHOW BACKENDS. */
export function showBackends({ cluster }: Session): Reply {
  return reply(cluster, (shown) => listing(shown, shownBackendsView, backendRows(shown)));
}

const blacklistColumns =
  'BackendId AddBlackListType LostConnectionTime LostConnectionNumberInPeriod CheckTimePeriod(s)'.split(' ');

/** SHOW BACKEND BLACKLIST: the backends that get no loads because one has failed with them (loads.md#after-a-crash). */
export function showBackendBlacklist({ cluster: { state } }: Session): Reply {
  const rows = [...state.avoided].map(([id, sinceMs]) => {
    return [String(id), 'AUTO', time.encode(sinceMs, state.profile), '1', '5'];
  });
  return textRows(blacklistColumns, rows);
}

const frontendColumns = (
  'Id Name IP EditLogPort HttpPort QueryPort RpcPort Role ClusterId Join Alive ReplayedJournalId LastHeartbeat IsHelper ' +
  'ErrMsg StartTime Version'
).split(' ');

/** SHOW FRONTENDS. A cluster with backends has one. A change of the leader starts all of them anew. */
export function showFrontends({ cluster, clusters }: Session): Reply {
  const { state, shared, leaderSinceMs } = cluster;
  const moment = (ms: number): Cell => time.encode(ms, state.profile);
  const version = releaseOf(state.profile);
  const row = (id: number, name: string, host: string, role: string, journalId: number, nowMs: number, start: Cell) => {
    const ports = ['9010', '8030', String(clusters.queryPort), '9020'];
    const rest = ['1', 'true', 'true', String(journalId), moment(nowMs), 'true', '', start, version];
    return [String(id), name, host, ...ports, role, ...rest];
  };
  const rows =
    shared === undefined
      ? [row(1, 'fe1', '127.0.0.1', 'LEADER', 1, state.nowMs, moment(leaderSinceMs))]
      : shared.state.meta.frontends.map(({ host, role }, nth) =>
          row(
            nth + 1,
            `${host}_9010`,
            host,
            role.toUpperCase(),
            shared.state.meta.journalId,
            clockOf(shared.state),
            moment(leaderStartOf(shared.state)),
          ),
        );
  return textRows(frontendColumns, rows);
}

const computeNodeColumns = (
  'ComputeNodeId IP HeartbeatPort BePort HttpPort BrpcPort LastStartTime LastHeartbeat Alive SystemDecommissioned ' +
  'ClusterDecommissioned ErrMsg Version CpuCores MemLimit NumRunningQueries MemUsedPct CpuUsedPct DataCacheMetrics ' +
  'HasStoragePath StatusCode'
).split(' ');

/** SHOW COMPUTE NODES; a cluster with backends has none. */
export function showComputeNodes({ cluster: { shared } }: Session): Reply {
  if (shared === undefined) return textRows(computeNodeColumns, []);
  const { meta, profile } = shared.state;
  const heartbeat = time.encode(clockOf(shared.state), profile);
  const rows = meta.computeNodes.map((host, nth): Cell[] => [
    ...[String(nth + 10_001), host, '9050', '9060', '8040', '8060', null, heartbeat],
    ...['true', 'false', 'false', '', releaseOf(profile), '8', '', '0', '', '', '', 'true', 'OK'],
  ]);
  return textRows(computeNodeColumns, rows);
}
