import { taskWith } from '../../../model/replication/change.ts';
import { advance } from '../../../model/replication/clock.ts';
import type { Draft } from '../../../model/replication/draft.ts';
import { done } from '../../../model/replication/outcomes.ts';
import type { Backend } from '../../../model/replication/state.ts';
import { byChance } from './clock.ts';
import { type Cluster, change, run } from './cluster.ts';
import type { Clusters } from './clusters.ts';
import { ownInterval } from './tabletReports.ts';

/** How often a cluster moves on when nobody asks it anything. */
const TICK_MS = 100;

/** Lets happen what was due since the cluster was looked at last; nothing where time is virtual. */
export function catchUp({ main: cluster, clock, processes }: Clusters): void {
  if (clock === undefined) return;
  if (cluster.shared !== undefined) {
    // The FE of a cluster with shared data does something once a second.
    const seconds = Math.floor((clock() - cluster.startedMs - cluster.shared.state.nowMs) / 1000);
    if (seconds > 0) run(cluster, { do: 'advance', seconds }, byChance);
    return;
  }
  const passedMs = (processes?.seenMs ?? clock()) - cluster.state.nowMs;
  if (passedMs <= 0) return;
  change(cluster, byChance, (draft) => {
    if (cluster.release !== undefined) retryWaiting(draft);
    advance(draft, passedMs);
    takeReports(draft, cluster);
    return done;
  });
}

/** A release tries every waiting task in every round, and counts that. The model spares itself what is in vain. */
function retryWaiting({ state }: Draft): void {
  state.pending = state.pending.map((task) =>
    task.stuckOn === undefined ? task : taskWith(task, { stuckOn: undefined }),
  );
}

function takeReports(draft: Draft, { release, backendSettings }: Cluster): void {
  if (release === undefined) return;
  const secondsOf = ({ name }: Backend): number =>
    Number(backendSettings.get(name)?.get(ownInterval.name) ?? ownInterval.seconds);
  release.losses.findFiles(draft);
  for (const backend of release.reports.due(draft.state, secondsOf)) release.losses.report(draft, backend);
}

/** Keeps a cluster going; the answer ends that. */
export function keepGoing(clusters: Clusters): () => void {
  if (clusters.clock === undefined) return () => {};
  const timer = setInterval(() => {
    catchUp(clusters);
    const { shared } = clusters.main;
    // A store that fails is told to whoever asks next, which tries it again.
    shared?.mirror.settle(shared.state).catch(() => {});
  }, TICK_MS);
  return () => clearInterval(timer);
}
