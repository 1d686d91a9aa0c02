import { type MeasureName, measureNames } from '../../../fixtures/documents.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { countOf } from '../../../model/util/lists.ts';
import type { Pair } from '../traces/pair.ts';
import type { Both, Regression } from '../types.ts';
import { type Course, curveOf, isCost, limitOf, totalOf } from './measures.ts';
import { courseUnder } from './sampling.ts';

/** A result counts if chance would give it to one of two equal builds less often than this. That takes at least eight schedules. */
const SIGNIFICANCE = 1e-4;
const MOST_SCHEDULES = 40;
/** A measure is given up unless the target exceeds its limit once in so many schedules. */
const RAREST = 5;

/** The measures in which one run of the target is clearly worse than these of the base. A better result excuses higher costs. */
export function worseMeasures(base: readonly Course[], target: Course): MeasureName[] {
  const isBetter = (measure: MeasureName): boolean =>
    base.every((course) => totalOf(measure, course) > limitOf(measure, [target]));
  const achievesMore = measureNames.some((measure) => !isCost(measure) && isBetter(measure));
  return measureNames.filter((measure) => {
    const most = limitOf(measure, base);
    // Only a base that repairs everything proves that the rest could be repaired.
    if (measure === 'unrepaired' && most > 0) return false;
    return totalOf(measure, target) > most && !(isCost(measure) && achievesMore);
  });
}

/**
 * Runs a scenario under other schedules until the target proves worse in one of these measures. Undefined if the difference is due to chance.
 * @param usual the runs that have raised the suspicion, which are therefore no evidence against the target
 * @param goesOn asked before each schedule
 */
export async function regressionIn(
  pair: Pair,
  scenario: Scenario,
  usual: Both<Course>,
  measures: readonly MeasureName[],
  goesOn: () => boolean,
): Promise<Regression | undefined> {
  const others: Both<Course[]> = { base: [], target: [] };
  for (let count = 0; ; count += 1) {
    const base = [usual.base, ...others.base];
    const excesses = (measure: MeasureName): number => {
      const most = limitOf(measure, base);
      return countOf(others.target, (course) => totalOf(measure, course) > most);
    };
    const open = worseMeasures(base, usual.target).filter(
      (each) => measures.includes(each) && excesses(each) >= Math.floor(count / RAREST),
    );
    const proven = open.find((each) => chanceOf(excesses(each), count) < SIGNIFICANCE);
    if (proven !== undefined) return regressionOf(proven, { base, target: [usual.target, ...others.target] });
    if (open.length === 0 || count === MOST_SCHEDULES || !goesOn()) return undefined;
    const next = await pair.both((build) => courseUnder(scheduleOf(count, build === pair.base), build, scenario));
    others.base.push(next.base);
    others.target.push(next.target);
  }
}

/** The test needs independent runs, so no two have one schedule. Under these numbers a frontend varies both its draws and its hash tables. */
function scheduleOf(nth: number, isOfBase: boolean): number {
  return 8 * (nth + 1) + (isOfBase ? 1 : 3);
}

/** How likely the worst runs are all the target's, if each of two equal builds has had `count` runs (Fisher's exact test). */
function chanceOf(worst: number, count: number): number {
  return Array.from({ length: worst }, (_, nth) => (count - nth) / (2 * count - nth)).reduce(
    (all, each) => all * each,
    1,
  );
}

function regressionOf(measure: MeasureName, courses: Both<readonly Course[]>): Regression {
  const ofBoth = <T>(read: (course: Course) => T): Both<T[]> => ({
    base: courses.base.map(read),
    target: courses.target.map(read),
  });
  return {
    measure,
    most: limitOf(measure, courses.base),
    curves: ofBoth((course) => curveOf(measure, course)),
    values: measureNames.map((each) => ({ measure: each, ...ofBoth((course) => totalOf(each, course)) })),
  };
}
