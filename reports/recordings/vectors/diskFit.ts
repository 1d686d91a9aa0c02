import { configOf } from '../../../model/replication/config.ts';
import { hardDiskLimitOf } from '../../../model/replication/configItems.ts';
import { knownCluster } from '../../../model/replication/recorded.ts';
import type { Config, Disk } from '../../../model/replication/state.ts';
import { roomOf } from '../../../model/replication/usage.ts';
import { type Fitting, flag, record } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { recordingFormat } from './format.ts';
import { diskState } from './recordedCluster.ts';
import { integer } from './schema.ts';

const SOFT = 'exceed_soft(avail=total-used-size)';
const HARD = 'exceed_hard(avail=total-used-size)';

const schema = record({
  disk_state: diskState,
  total_b: integer,
  used_b: integer,
  tablet_size_b: integer,
  fit: flag,
  [SOFT]: flag,
  [HARD]: flag,
});
type DiskFitRow = Fitting<typeof schema>;

/** R08: whether a disk takes a tablet, and which limits it would then exceed. Both limits had their defaults. */
export const diskFit = recordingFormat(
  'disk_fit',
  'a disk and the size of a tablet, whether it fits, and which limits are exceeded then',
  schema,
  (row, decisions) => {
    const { diskLimit } = decisions.profile;
    return compareFields(
      `${row.disk_state} total_b ${row.total_b}, used_b ${row.used_b}, tablet_size_b ${row.tablet_size_b}`,
      { fit: row.fit, soft: row[SOFT], hard: row[HARD] },
      {
        fit: fits(row, decisions, diskLimit, row.disk_state === 'ONLINE'),
        soft: !fits(row, decisions, diskLimit, true),
        hard: !fits(row, decisions, hardDiskLimitOf(configOf(decisions.profile)), true),
      },
    );
  },
);

function fits(
  row: DiskFitRow,
  { rules, profile }: Decisions,
  diskLimit: Config['diskLimit'],
  online: boolean,
): boolean {
  const { total_b: totalBytes, used_b: usedBytes } = row;
  const disk: Disk = { path: '', pathHash: '', medium: 'HDD', totalBytes, usedBytes, online };
  const { draft } = knownCluster(rules, { ...profile, diskLimit }, { backends: [] });
  return rules.fits(roomOf(draft.state, disk), row.tablet_size_b);
}
