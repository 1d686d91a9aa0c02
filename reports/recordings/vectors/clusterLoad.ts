import { pathOn } from '../../../model/replication/choices/destinations.ts';
import {
  type BackendLoad,
  type ClusterLoad,
  type MediumLoad,
  mediums,
  mixScore,
} from '../../../model/replication/decisions/clusterLoad.ts';
import type { Draft } from '../../../model/replication/draft.ts';
import { loadRows } from '../../../model/replication/show.ts';
import { type LoadRow, loadView } from '../../../model/views/replication.ts';
import { decodeRow } from '../../../model/views/view.ts';
import { compareFields, firstDisagreement, sameSet } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { modelOf } from './recordedCluster.ts';
import {
  type ClusterRow,
  clusterRow,
  type RecordedFit,
  type RecordedLoad,
  type RecordedMedium,
  type RecordedPath,
} from './recordedLoad.ts';

/** R08, R24, R25, R26: the load statistics of a cluster, and which path of each backend would take a tablet. */
export const clusterLoad = recordingFormat<ClusterRow>(
  'cluster_load',
  'the backends of a cluster with their disks, their load statistics, and where tablets would fit',
  clusterRow,
  (row, decisions) => firstDisagreement(checks(row, decisions)),
);

function* checks(row: ClusterRow, decisions: Decisions): Generator<RowResult> {
  const where = `case ${row.case}`;
  const { draft } = modelOf(decisions, row);
  const { load } = draft.state.statistics;
  const shown = loadRows(draft.state);
  for (const medium of mediums) {
    const place = `${where}, ${medium}`;
    yield* mediumChecks(place, row.out[medium], load[medium], draft);
    yield* shownChecks(place, row.out[medium].be, shown[medium]);
  }
  yield sameMixScores(`${where}, mixed scores`, row.out.mix_sorted, load);
  for (const [nth, fit] of row.fit.entries()) yield sameFit(`${where}, fit ${nth + 1}`, fit, draft);
}

function* mediumChecks(
  where: string,
  expected: RecordedMedium,
  load: MediumLoad | undefined,
  draft: Draft,
): Generator<RowResult> {
  yield compareFields(where, averagesIn(expected), averagesOf(load));
  for (const recorded of expected.be) {
    const backend = load?.backends.find(({ id }) => id === recorded.be_id);
    const place = `${where}, backend ${recorded.be_id}`;
    if (backend === undefined) yield sameAbsence(place, recorded, load, draft);
    else yield* backendChecks(place, recorded, backend);
  }
  yield sameOrder(where, expected.sorted_be_ids, load?.backends ?? []);
}

function averagesIn({ avg_used_pct, avg_replica_num, avg_load_score }: RecordedMedium) {
  return {
    usedShare: Number(avg_used_pct),
    replicas: Number(avg_replica_num),
    score: avg_load_score === null ? null : Number(avg_load_score),
  };
}

/** A medium that no backend has is recorded as no capacity, no replicas and no score. */
function averagesOf(load: MediumLoad | undefined) {
  if (load === undefined) return { usedShare: Number.NaN, replicas: 0, score: null };
  return { usedShare: load.averages.usedShare, replicas: load.averages.replicas, score: load.averageScore };
}

/** A backend that does not have the medium takes no part in it: recorded is what statistics are before they are made. */
function sameAbsence(
  where: string,
  recorded: RecordedLoad,
  load: MediumLoad | undefined,
  { rules, state }: Draft,
): RowResult {
  const averages = load?.averages ?? { usedShare: Number.NaN, replicas: 0 };
  const score = rules.loadScore({ usedShare: 0, replicas: 0 }, averages, state.config.capacityHighWater);
  const expected = { has_medium: recorded.has_medium, class: recorded.class, ...scoreIn(recorded) };
  return compareFields(where, expected, { has_medium: false, class: 'INIT', ...score });
}

function* backendChecks(where: string, recorded: RecordedLoad, backend: BackendLoad): Generator<RowResult> {
  const { available, total_b, used_b, replica_num, class: loadClass } = recorded;
  yield compareFields(
    where,
    { available, total_b, used_b, replica_num, class: loadClass, ...scoreIn(recorded) },
    {
      available: backend.available,
      total_b: backend.totalBytes,
      used_b: backend.usedBytes,
      replica_num: backend.replicas,
      class: backend.loadClass,
      capacityCoefficient: backend.capacityCoefficient,
      replicaCoefficient: backend.replicaCoefficient,
      score: backend.score,
    },
  );
  yield samePaths(`${where}, paths`, recorded.paths_sorted, backend);
}

function scoreIn({ cap_coef, repl_coef, score }: RecordedLoad) {
  return {
    capacityCoefficient: Number(cap_coef),
    replicaCoefficient: Number(repl_coef),
    score: Number(score),
  };
}

/** In order, the emptiest first. */
function samePaths(where: string, recorded: readonly RecordedPath[], backend: BackendLoad): RowResult {
  const told = recorded.map((path) => `${path.path_hash} ${Number(path.used_pct)} ${path.class}`);
  const found = backend.paths.map(({ pathHash, usedShare, loadClass }) => `${pathHash} ${usedShare} ${loadClass}`);
  return compareFields(where, { paths: told.join(', ') }, { paths: found.join(', ') });
}

/** The rows as a client reads them. The last cell, which says what balancing is doing, is not part of the statistics. */
function* shownChecks(
  where: string,
  recorded: readonly RecordedLoad[],
  rows: readonly LoadRow[],
): Generator<RowResult> {
  const names = Object.keys(loadView.columns);
  for (const { Cluster: _, BackendDiskBalanceStat: __, ...row } of rows) {
    const cells = recorded.find(({ be_id }) => String(be_id) === row.BeId)?.show_proc_row ?? [];
    const read = decodeRow(loadView, Object.fromEntries(names.map((name, nth) => [name, cells[nth] ?? null])));
    yield compareFields(`${where}, row of backend ${row.BeId}`, 'row' in read ? { ...read.row } : {}, row);
  }
}

/** Recorded are the backends by score; equal ones may come in either order. */
function sameOrder(where: string, ids: readonly number[], backends: readonly BackendLoad[]): RowResult {
  const scores = ids.map((id) => backends.find((backend) => backend.id === id)?.score ?? Number.NaN);
  // One that is no number comes last.
  const ordered = scores.every(
    (score, nth) => nth === 0 || Number.isNaN(score) || (scores[nth - 1] ?? Number.NaN) <= score,
  );
  return firstDisagreement([
    sameSet(
      `${where}, backends`,
      ids,
      backends.map(({ id }) => id),
    ),
    compareFields(
      `${where}, order of backends`,
      { order: ids.join(' ') },
      { order: ordered ? ids.join(' ') : 'another' },
    ),
  ]);
}

function sameMixScores(where: string, recorded: ClusterRow['out']['mix_sorted'], load: ClusterLoad): RowResult {
  const expected = Object.fromEntries(recorded.map(({ be_id, mix_score }) => [be_id, Number(mix_score)]));
  return compareFields(
    where,
    expected,
    Object.fromEntries(recorded.map(({ be_id }) => [be_id, mixScore(load, be_id)])),
  );
}

function sameFit(where: string, fit: RecordedFit, draft: Draft): RowResult {
  const anyMedium = fit.is_supplement || !fit.strict_medium_check;
  const expected = Object.fromEntries(fit.result.map(({ be_id, path_hash }) => [be_id, path_hash]));
  const actual = draft.state.backends.map((backend) => {
    const path = pathOn(draft, backend, fit.medium, fit.tablet_size, anyMedium);
    return [backend.id, path === undefined ? null : Number(path.pathHash)] as const;
  });
  return compareFields(where, expected, Object.fromEntries(actual));
}
