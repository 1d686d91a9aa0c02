import type { Aim, ChangedMethod, Hits, Method, SourceLine } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { oneByWeight, oneIn, oneOf, type Random } from '../random.ts';
import { isWait } from './aiming.ts';

/** A line goes wrong by what has changed since an earlier one read it, so this many before an edit count as near. */
const NEAR_LINES = 8;
/** How much more often a line is drawn that is near an edit, and one that a thread of the frontend's own has run. */
const weights = { near: 20, ownThread: 3 };

/**
 * One of the lines of these methods that a run has reached, with a step that may reach it; undefined if there is none.
 * @param methods each with its edited lines, if it has any
 */
export function drawnAim(
  scenario: Scenario,
  hits: Hits,
  methods: readonly ChangedMethod[],
  random: Random,
): Aim | undefined {
  const reached = methods.flatMap(({ method, lines: edited }) =>
    method.lines.flatMap(({ call, probe }, nth) => {
      const step = hits.get(probe);
      if (call === undefined || step === undefined) return [];
      const isOwnThread = step > 0 && isWait(scenario, step);
      const weight = (isNear(method, nth, edited) ? weights.near : 1) * (isOwnThread ? weights.ownThread : 1);
      return [{ method, call, step, weight }];
    }),
  );
  if (reached.length === 0) return undefined;
  const { method, call, step } = oneByWeight(random, reached);
  const point = { method: method.name.replace(/lambda\$(\w+).*/, '$1'), before: call };
  return { point, step: step > 0 && !oneIn(random, 4) ? step : laterStep(scenario, step, random) };
}

function isNear({ lines }: Method, nth: number, edited: readonly SourceLine[]): boolean {
  return edited.length > 0 && lines.slice(nth, nth + NEAR_LINES + 1).some((line) => edited.includes(line));
}

/** Only the first step that reaches a line is known. Later ones with the same command are likely to. */
function laterStep({ commands }: Scenario, first: number, random: Random): number {
  const kind = commands[first - 1]?.do ?? 'advance';
  const steps = commands.flatMap((command, nth) => (command.do === kind && nth + 1 >= first ? [nth + 1] : []));
  return steps.length > 0 ? oneOf(random, steps) : commands.length + 1;
}
