import {
  deadIds,
  type Evidence,
  has,
  heardAtMs,
  latestIn,
  type Row,
  rowsWith,
  type SeenBackend,
  type SeenTablet,
  tableOf,
  upMsOf,
} from '../evidence/index.ts';
import { advice, type Problem, type Remedy, type Step, uncertain } from '../problem.ts';
import * as ask from '../questions.ts';
import { diskReturn, startBackendsStep } from '../remedies.ts';
import type { Statement } from '../statements.ts';
import { durationText, idsOf, listed } from '../words.ts';
import { REPORTED_MS } from './reachability.ts';
import { isUsable } from './tabletWords.ts';

/* Tablets that cannot be read. A frontend knows only what was reported last, so no text proves that their data is gone. */

/** For tablets without a complete replica: first what the text points to, then what holds for all of them. */
export function aboutLost(evidence: Evidence, tablets: readonly SeenTablet[]): Partial<Problem> {
  const { backends, disks, hasAllBackends } = evidence;
  const ids = new Set(tablets.flatMap(({ replicas }) => replicas.map(({ backendId }) => backendId)));
  const holders = backends.filter(({ id }) => ids.has(id));
  const offline = disks.filter(({ isOnline, backendId }) => !isOnline && (!backendId || ids.has(backendId)));
  const dead = deadIds(backends);
  const wait = reasonToWait(evidence, tablets);
  const signs = [
    wait && `wait and ask again, because ${wait}`,
    ...holders.map((holder) => ifEmptied(evidence, holder)),
    offline.length > 0 && diskReturn(offline).text,
    dead.length > 0 && `${startBackendsStep(evidence, dead).text}, as it may have a copy`,
    hasAllBackends &&
      holders.length < ids.size &&
      'copy the files of the backend that was dropped to a safe place, and add it again',
  ].flatMap((text) => (text ? advice(text) : []));
  const again = tablets.slice(0, 1).flatMap(({ sheet, id }) => ask.behind(evidence, sheet, [id]).map(ask.anew));
  const unseen = holders.filter((each) => each.alive && each.disks.length === 0).map(({ id }) => ask.disks(id));
  return {
    remedies: [[...signs, ...unmarking(tablets), ...salvage(evidence, tablets)]],
    questions: [...ask.unseenBackends(evidence), ...(wait ? again : []), ...unseen],
    ...(wait && { outlook: uncertain('It may still end by itself.') }),
  };
}

function reasonToWait({ tasks, backends }: Evidence, tablets: readonly SeenTablet[]): string | undefined {
  if (tablets.some(({ id }) => tasks.get(id)?.at(-1)?.state === 'RUNNING'))
    return 'a clone still runs, and leaves a complete replica if it succeeds';
  const rows = tablets.flatMap((tablet) => tablet.rows);
  const agoMs = Number(heardAtMs(backends)) - Number(latestIn(rows, 'LstFailedTime'));
  const text = `the failure is only ${durationText(agoMs)} old, and a report with the failed version would clear it`;
  return agoMs < REPORTED_MS ? `${text}; backends report every minute` : undefined;
}

/** A backend whose data disk is not mounted starts all the same, on the empty folder below. */
function ifEmptied({ sheets }: Evidence, { id, row, alive, space }: SeenBackend): string | undefined {
  const first = rowsWith(sheets, 'BackendId', 'TotalCapacity').find((each) => each.id('BackendId') === id) ?? row;
  const held = (each: Row) =>
    `${each.text('DataUsedCapacity') ?? 'its data'} on disks of ${each.text('TotalCapacity')}`;
  const hasShrunk = Number(space?.totalBytes) < Number(first.bytes('TotalCapacity'));
  const signs = [
    upMsOf(row) < 86_400_000 && `started ${durationText(upMsOf(row))} ago`,
    hasShrunk && `had ${held(first)}`,
    (hasShrunk || space?.dataBytes === 0) && `now has ${held(row)}`,
  ].filter((sign) => sign !== false);
  const text = `check the mount, the volume and storage_root_path of backend ${id}, because it ${listed(signs)}`;
  return alive && signs.length > 0 ? `${text}: with its files back, its next report clears the marks` : undefined;
}

/** No sound replica is left that a damaged one could displace. */
function unmarking(tablets: readonly SeenTablet[]): readonly Step[] {
  const marked = tablets.flatMap(({ id, replicas }) =>
    replicas.flatMap((each) =>
      each.setBadForce ? `"tablet_id" = "${id || '<id>'}", "backend_id" = "${each.backendId}"` : [],
    ),
  );
  const statements = marked.map((each): Statement => `ADMIN SET REPLICA STATUS PROPERTIES (${each}, "status" = "ok")`);
  const text = 'take back what an operator has said of these replicas, unless they are known to be damaged';
  return marked.length === 0 ? [] : [{ act: 'mark as ok', text, statements }];
}

/** A statement with more would be shortened, and a list that lacks some would mislead. */
const MOST_IDS = 50;

const saving =
  'save what can still be read: copy all other tablets of the table, as SHOW TABLET FROM lists them, into a new table';
const rulingOut =
  'keep the disks as they are, and rule out that the files still exist: on a volume that is not mounted, under another storage_root_path, or in the trash of a backend, which expires';
const reloading = 'only then load what is missing into the new table, from its source or from a backup';

/** What leaves these tablets as they are. A query fails only if it touches one of them. */
export function salvage(evidence: Evidence, [first]: readonly SeenTablet[], condition = ''): Remedy {
  const { sheet } = first ?? {};
  const isAll = sheet?.isComplete === true && has(sheet, 'Status') && !/PARTITION|PROC/i.test(sheet.sql ?? 'PROC');
  const others = [...evidence.tablets.values()].filter(
    ({ sheet: own, replicas, visibleVersion }) =>
      isAll && own === sheet && replicas.some((replica) => isUsable(evidence, replica, visibleVersion)),
  );
  const ids = others.length > MOST_IDS ? '' : idsOf(others).join(', ');
  const statement: Statement = `SELECT * FROM ${tableOf(first?.home ?? {}) ?? '<table>'} TABLET (${ids || '<ids>'})`;
  return [{ ...advice(`${condition}${saving}`), statements: [statement] }, advice(rulingOut), advice(reloading)];
}
