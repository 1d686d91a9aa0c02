import { FIXED_SOURCE, findingKey, type RunFinding, type RunResult, unconfirmedIn } from '../engine/index.ts';
import { slug } from './report.ts';
import { counted } from './text.ts';

/** One sentence for each failure that has not come again. It may quote the target. */
export function unconfirmedLines(result: Pick<RunResult, 'setAside'>): readonly string[] {
  return unconfirmedIn(result).map(
    (each) => `unconfirmed: ${findingKey(each)}, ${fateOf(each)} (${unconfirmedPath(each)}): ${each.message}`,
  );
}

/** The file that replays an unconfirmed failure, within the report. Later runs neither keep it nor try it. */
export function unconfirmedPath({ property, kind }: RunFinding): string {
  return `unconfirmed/${slug(property)}-${slug(kind)}.json`;
}

function fateOf({ foundRun, foundSource, repetition }: RunFinding): string {
  const runs = repetition?.runs ?? 0;
  const later = runs === 0 ? 'could not be retried' : `not again in ${counted(runs, 'repetition')}`;
  return `seen in ${foundSource === FIXED_SOURCE ? 'a fixed scenario' : `run ${foundRun}`} and ${later}`;
}
