import { type Fitting, flag, listOf, oneOf, orNull, record, words } from '../../../model/util/schema.ts';
import { medium, recordedBackend } from './recordedCluster.ts';
import { double, integer } from './schema.ts';

/** The load of a backend on one medium. */
const loadSchema = record({
  be_id: integer,
  available: flag,
  has_medium: flag,
  total_b: integer,
  used_b: integer,
  replica_num: integer,
  cap_coef: double,
  repl_coef: double,
  score: double,
  class: oneOf(['LOW', 'MID', 'HIGH', 'INIT']),
  paths_sorted: listOf(record({ path_hash: integer, used_pct: double, class: words })),
  show_proc_row: orNull(listOf(words)),
});

/** The load of one medium. */
const mediumSchema = record({
  avg_used_pct: double,
  avg_replica_num: double,
  /** Null: no backend has the medium. */
  avg_load_score: orNull(double),
  be: listOf(loadSchema),
  sorted_be_ids: listOf(integer),
});

/** Which path of each backend would take a tablet. */
const fitSchema = record({
  tablet_size: integer,
  medium,
  is_supplement: flag,
  strict_medium_check: flag,
  result: listOf(record({ be_id: integer, path_hash: orNull(integer) })),
});

/** The load of a cluster. */
export const clusterRow = record({
  case: integer,
  backends: listOf(recordedBackend),
  out: record({
    HDD: mediumSchema,
    SSD: mediumSchema,
    mix_sorted: listOf(record({ be_id: integer, mix_score: double })),
  }),
  fit: listOf(fitSchema),
});

export type ClusterRow = Fitting<typeof clusterRow>;
export type RecordedFit = Fitting<typeof fitSchema>;
export type RecordedLoad = Fitting<typeof loadSchema>;
export type RecordedMedium = Fitting<typeof mediumSchema>;
export type RecordedPath = RecordedLoad['paths_sorted'][number];
