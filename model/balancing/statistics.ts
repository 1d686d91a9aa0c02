import {
  type BackendLoadFacts,
  type ClusterLoad,
  clusterLoad,
  type PathFacts,
} from '../replication/decisions/clusterLoad.ts';
import type { Draft } from '../replication/draft.ts';
import { inputsOf } from '../replication/shortcuts/loadNews.ts';
import { type Backend, type Disk, isAvailable, type State, type Statistics } from '../replication/state.ts';
import { countKey } from '../replication/usage.ts';

/** Nothing is stored anywhere. */
export const noBytes: ReadonlyMap<string, number> = new Map();

const noLoad: ClusterLoad = { HDD: undefined, SSD: undefined };

/** Before load statistics were first made. */
export const noStatistics: Statistics = {
  madeMs: Number.NEGATIVE_INFINITY,
  load: noLoad,
  usedBytes: noBytes,
  seen: undefined,
};

/** Makes load statistics of the cluster as it is (R25). */
export function makeStatistics(draft: Draft): void {
  const { state, rules } = draft;
  const backends = draft.planted.backendsCounted(state.backends, state.statistics.backends ?? state.backends);
  const load = clusterLoad(
    backends.map((backend) => loadFacts(state, backend)),
    rules,
    state.config,
  );
  state.statistics = { madeMs: state.nowMs, load, backends, usedBytes: state.usedBytes, seen: inputsOf(draft) };
}

/** What of a backend goes into load statistics. */
function loadFacts(state: State, backend: Backend): BackendLoadFacts {
  return {
    id: backend.id,
    available: isAvailable(backend),
    replicas: {
      HDD: state.replicaCounts.get(countKey(backend.id, 'HDD')) ?? 0,
      SSD: state.replicaCounts.get(countKey(backend.id, 'SSD')) ?? 0,
    },
    paths: backend.disks.map((disk) => pathFacts(state, disk)),
  };
}

function pathFacts(state: State, { pathHash, medium, totalBytes, usedBytes: otherBytes, online }: Disk): PathFacts {
  const dataBytes = state.usedBytes.get(pathHash) ?? 0;
  return state.config.leavesOutOtherFiles === true
    ? { pathHash, medium, totalBytes: Math.max(dataBytes, totalBytes - otherBytes), usedBytes: dataBytes, online }
    : { pathHash, medium, totalBytes, usedBytes: otherBytes + dataBytes, online };
}
