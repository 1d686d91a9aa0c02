import { isReadyForRepair } from '../../../model/replication/decisions/repairDelay.ts';
import { flag, record } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import { recordingFormat } from './format.ts';
import { integer, priority, tabletStatus } from './schema.ts';

const WAITED = 'seconds_since_first_check(-1=never checked)';

/** R09: whether the repair of a tablet that has been unhealthy for some time may start. */
export const readyToRepair = recordingFormat(
  'ready_to_repair',
  'the state of a tablet, the time since it was first seen, and whether its repair may start',
  record({
    status: tabletStatus,
    priority,
    [WAITED]: integer,
    repair_delay_factor_second: integer,
    ready: flag,
  }),
  (row) => {
    const waitedMs = row[WAITED] < 0 ? undefined : row[WAITED] * 1_000;
    const delayMs = row.repair_delay_factor_second * 1_000;
    const ready = isReadyForRepair(row.status, row.priority, waitedMs, delayMs);
    return compareFields(`${row.status} ${row.priority} after ${row[WAITED]} s`, { ready: row.ready }, { ready });
  },
);
