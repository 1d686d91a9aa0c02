import { counted } from '../../../model/util/words.ts';
import { cases, type Say } from '../../questions/index.ts';
import { type Shown, shownRows, wholeNumber } from '../results.ts';
import { type Answer, hasAllRows, type SessionCheck } from './answer.ts';

/** So many clones may have begun and ended between two statements that somebody has typed. */
const MOST_UNSEEN = 3;

/** Whether the clones that run explain the slots that are taken (R10, R29; clones.md#slots). */
export const slotChecks: readonly SessionCheck[] = [
  {
    property: 'SL-2',
    judge: (session, sayOf) => {
      let suspects: ReadonlySet<string> = new Set();
      const looks = session.map((answer) => (showsRunning(answer) ? { answer, clones: clonesIn(answer) } : undefined));
      const before = latestOf(looks);
      const after = latestOf(looks.toReversed()).reverse();
      session.forEach((answer, nth) => {
        if (answer.subject !== 'slots') return;
        const around = [before[nth], after[nth]].filter((look) => look !== undefined);
        const known = around.flatMap(({ clones }) => clones ?? []);
        for (const look of around) if (look.clones !== undefined) sayOf(look.answer).exercised();
        suspects = judgeSlots(answer, known.length < around.length ? [] : known, suspects, sayOf(answer));
      });
    },
  },
];

/** How many clones use each path. */
type Clones = ReadonlyMap<string, number>;

/** For each place in a list, the last member up to it that is there. */
function latestOf<T>(list: readonly (T | undefined)[]): (T | undefined)[] {
  let latest: T | undefined;
  return list.map((each) => {
    latest = each ?? latest;
    return latest;
  });
}

function showsRunning({ subject, path, result }: Answer): boolean {
  if (subject !== 'tasks') return false;
  if (path !== undefined) return path === '/cluster_balance/running_tablets';
  return result.rows.length > 0 && shownRows(result).every((row) => row.cell('State') === 'RUNNING');
}

/** Undefined where a row or a cell is missing, which may be that of a clone on any path. */
function clonesIn(answer: Answer): Clones | undefined {
  if (!hasAllRows(answer)) return undefined;
  const clones = new Map<string, number>();
  for (const task of shownRows(answer.result)) {
    const ends = [pathOf(task, 'SrcBe', 'SrcPath'), pathOf(task, 'DestBe', 'DestPath')];
    for (const path of new Set(ends)) {
      if (path === undefined) return undefined;
      clones.set(path, (clones.get(path) ?? 0) + 1);
    }
  }
  return clones;
}

function pathOf(row: Shown, backend: string, hash: string): string | undefined {
  const ids = [row.cell(hash), row.cell(backend)];
  return ids.every((id) => /^-?\d+$/.test(id)) ? `path ${ids.join(' of backend ')}` : undefined;
}

/**
 * Gives the paths of which slots are taken without a visible reason: that is proof only when it shows again.
 *
 * @param looks what the statements nearest before and after this one have shown of running clones.
 */
function judgeSlots(answer: Answer, looks: readonly Clones[], suspects: ReadonlySet<string>, say: Say): Set<string> {
  const unexplained = new Set<string>();
  for (const row of cases(say, shownRows(answer.result))) {
    const [free, total] = [wholeNumber(row.cell('AvailSlots')), wholeNumber(row.cell('TotalSlots'))];
    if (free === undefined || total === undefined) {
      say.skipped?.('a cell is not legible');
      continue;
    }
    say.exercised();
    const path = pathOf(row, 'BeId', 'PathHash');
    if (free > total)
      say.violated('slots do not add up', `${path ?? 'a path'}: ${counted(total, 'slot')}, but ${free} free`);
    say.endCase?.();
    if (path === undefined || looks.length === 0) {
      say.skipped?.('the clones on the path are not known');
      continue;
    }
    const clones = Math.max(...looks.map((look) => look.get(path) ?? 0));
    const excess = total - free - clones;
    if (excess <= 0) continue;
    unexplained.add(path);
    if (free < 0 || (looks.length === 2 && (excess > MOST_UNSEEN || suspects.has(path))))
      say.violated(
        'slots do not add up',
        `${path}: ${counted(total, 'slot')}, ${counted(clones, 'clone')}, but ${free} free`,
      );
  }
  return unexplained;
}
