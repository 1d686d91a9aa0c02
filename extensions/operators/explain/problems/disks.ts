import { hardDiskLimitOf } from '../../../../model/replication/configItems.ts';
import type { Config } from '../../../../model/replication/state.ts';
import { roomWithin } from '../../../../model/replication/usage.ts';
import { counted } from '../../../../reports/text.ts';
import { type Evidence, isDiskless, type Row, type SeenBackend, sharesData } from '../evidence/index.ts';
import { asking, endedBy, type Problem, quotesOf, reportedBackends, stuck, uncertain } from '../problem.ts';
import * as ask from '../questions.ts';
import { diskReturn, roomOn } from '../remedies.ts';
import {
  agreeing,
  backendsText,
  backendsThat,
  distinct,
  gigabytesText,
  idsOf,
  listed,
  ofBackends,
  percentText,
  plural,
} from '../words.ts';

type Limit = Config['diskLimit'];

/** A disk that was shown, or the fullest one of a backend whose disks were not. */
interface Filled {
  readonly row: Row;
  readonly backend: SeenBackend | undefined;
  readonly path?: string;
  readonly share: number;
  /** At most. */
  readonly totalBytes: number;
}

const columns = 'BackendId|RootPath|State|UsedPct|MaxDiskUsedPct|TotalUsedPct|OtherUsedCapacity|AvailCapacity';

/** Disks that are full or offline, unless a problem with tablets has told of them. */
export function diskProblems(evidence: Evidence, reported: readonly Problem[]): readonly Problem[] {
  const { disableBalance } = evidence.config;
  const [known, silent] = [
    reportedBackends(reported, 'no-room'),
    reportedBackends(reported, 'no-room', 'reports-missing'),
  ];
  const offline = evidence.disks.filter(({ isOnline, backendId = -1 }) => !isOnline && !known.has(backendId));
  const diskless = evidence.backends.filter((backend) => isDiskless(backend) && !silent.has(backend.id));
  return [
    ...fullProblems(evidence, known).map((each) => (disableBalance ? { ...each, outlook: stuck } : each)),
    ...(offline.length === 0 ? [] : [offlineProblem(offline)]),
    ...(diskless.length === 0 || sharesData(evidence.backends) ? [] : [disklessProblem(diskless)]),
  ];
}

function fullProblems(evidence: Evidence, known: ReadonlySet<number>): readonly Problem[] {
  const { config } = evidence;
  const [filled, soft] = [filledIn(evidence), config.diskLimit];
  const hard = config.hasHardDiskLimit === true ? hardDiskLimitOf(config) : undefined;
  const errors = evidence.messages.filter(({ complaint }) => complaint === 'full');
  const blamed = distinct(errors.flatMap((error) => error.blamed));
  if (hard !== undefined) {
    // The error tells what the sums of a backend leave open.
    const isBlamed = ({ backend, share }: Filled) => share >= hard.share && blamed.includes(backend?.id ?? -1);
    const refusing = filled.filter((disk) => isBeyond(disk, hard) || isBlamed(disk));
    if (refusing.length > 0) return [fullProblem(refusing, hard, 'loads')];
    const what = `the cluster says that a disk${ofBackends(blamed)} is above the limit for loads`;
    const questions = blamed.length === 0 ? [ask.backends] : blamed.map(ask.disks);
    if (errors.length > 0 && filled.length === 0)
      return [{ ...fullProblem([], hard, 'loads', blamed), what, questions }];
  }
  const closed = filled.filter((disk) => isBeyond(disk, soft) && !known.has(disk.backend?.id ?? -1));
  return closed.length === 0 ? [] : [fullProblem(closed, soft, 'new replicas')];
}

function ownersOf(disks: readonly Filled[]): readonly number[] {
  return distinct(disks.flatMap(({ backend }) => backend?.id ?? []));
}

function filledIn({ disks, backends }: Evidence): readonly Filled[] {
  const shown = disks
    .filter(({ isOnline, totalBytes }) => isOnline && totalBytes > 0)
    .map((disk) => ({
      ...disk,
      share: 1 - disk.freeBytes / disk.totalBytes,
      backend: backends.find(({ id }) => id === disk.backendId),
    }));
  const fullest = backends.flatMap((backend) => {
    const { row, space, alive } = backend;
    const share = row.share('MaxDiskUsedPct', 'UsedPct');
    // One disk holds no more than all of them together.
    const totalBytes =
      space === undefined
        ? Number.MAX_SAFE_INTEGER
        : Math.min(space.totalBytes, (space.totalBytes - space.freeBytes) / (share || 1));
    // The list of its disks may lack the fullest one, or be older.
    const isShown = shown.some((disk) => disk.backend === backend && disk.share > (share ?? 0) - 0.01);
    return share === undefined || !alive || isShown || hasNewerDisks(backend)
      ? []
      : [{ row, backend, share, totalBytes }];
  });
  // Nothing is written to a dead backend, whatever room it has.
  return [...shown.filter(({ backend }) => backend?.alive !== false), ...fullest];
}

function hasNewerDisks({ row, disks: [disk] }: SeenBackend): boolean {
  return disk?.row.sheet.isComplete === true && disk.row.sheet.line > row.sheet.line;
}

function isBeyond({ share, totalBytes }: Filled, limit: Limit): boolean {
  return share >= limit.share && roomWithin(limit, (1 - share) * totalBytes, totalBytes) <= 0;
}

function fullProblem(
  disks: readonly Filled[],
  limit: Limit,
  stopped: 'loads' | 'new replicas',
  backends = ownersOf(disks),
): Problem {
  const beyond =
    limit.reserveBytes === 0
      ? 'has no room'
      : `is more than ${percentText(limit.share)} full and has less than ${gigabytesText(limit.reserveBytes)} free`;
  return {
    cause: 'disk-full',
    harm: stopped === 'loads' ? 'unwritable' : 'weakened',
    what: `${disksText(disks)} ${rangeText(disks.map(({ share }) => share))} full, above the limit for ${stopped}${wholeText(disks)}`,
    quotes: quotesOf(disks, columns),
    why: `StarRocks refuses ${stopped} that would go to a disk that ${beyond}. The limit holds for each disk, however much room the others have.`,
    clauses: stopped === 'loads' ? ['R02', 'R23'] : ['R08'],
    outlook: uncertain('It ends by itself only if balancing moves replicas to an emptier disk of the same medium.'),
    remedies: [[roomOn(backends)]],
    questions: ownersOf(disks.filter(({ path }) => path === undefined)).map(ask.disks),
    backends,
  };
}

function disksText(disks: readonly Filled[]): string {
  const [ids, paths] = [ownersOf(disks), distinct(disks.flatMap(({ path }) => path ?? []))];
  if (paths.length === 0) return `one disk of ${ids.length > 1 ? 'each of the ' : ''}${backendsText(ids)} is`;
  return `the ${plural(disks.length, 'disk')} ${listed(paths)}${ofBackends(ids)} ${agreeing(disks.length, 'is')}`;
}

function rangeText(shares: readonly number[]): string {
  return distinct([Math.min(...shares), Math.max(...shares)].map(percentText)).join(' to ');
}

/** Operators look at the sum, and wonder. */
function wholeText(disks: readonly Filled[]): string {
  const shares = disks.flatMap(({ backend, share }) => {
    const whole = backend?.row.share('UsedPct') ?? share;
    return whole < share - 0.05 ? [whole] : [];
  });
  return shares.length < disks.length ? '' : `, while the whole backend is at ${rangeText(shares)}`;
}

function disklessProblem(diskless: readonly SeenBackend[]): Problem {
  const backends = idsOf(diskless);
  return {
    harm: 'weakened',
    what: `${backendsThat(backends, 'has')} no capacity`,
    quotes: quotesOf(diskless, 'BackendId|TabletNum|TotalCapacity'),
    why: 'A backend takes replicas only on disks that it has reported, and that are online. After its start the first report takes up to a minute.',
    clauses: ['R08'],
    ...asking(...backends.map(ask.disks)),
    backends,
  };
}

function offlineProblem(disks: Evidence['disks']): Problem {
  const { backends = [] } = diskReturn(disks);
  return {
    cause: 'disk-offline',
    harm: 'weakened',
    what: `${counted(disks.length, 'disk')}${ofBackends(backends)} ${agreeing(disks.length, 'is')} not online: ${listed(distinct(disks.map(({ path }) => path)))}`,
    quotes: quotesOf(disks, columns),
    why: 'A disk that is not online takes no replica. Those that it had are made anew on other disks, if another copy is left.',
    clauses: ['R08'],
    ...endedBy([diskReturn(disks)]),
    backends,
  };
}
