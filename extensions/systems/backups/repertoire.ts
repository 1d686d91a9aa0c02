/** Puts together all that the random scenarios of a backup job are made of. `scenarios/schedule.ts` draws them. */

import * as fc from 'fast-check';
import type { Operation, Repertoire, ScheduledFault } from '../scenarios/repertoire.ts';
import { operations } from './checks/pairs.ts';
import { randomChanges, withoutSorts } from './data.ts';
import { type Backups, requestFaults, sourceFaults } from './driver.ts';
import { Retention } from './retention.ts';
import { type BackupStep, boundaries, isOffered, nightlyFaults, storeRequests } from './steps.ts';
import { randomTimes, zones } from './times.ts';

type Steps = fc.Arbitrary<readonly BackupStep[]>;

/** A driver's job has few pairs, and may have to be waited for. */
const EXTENT = { jobFile: { length: 12, runs: 3 }, driver: { length: 5, runs: 3 } };

/** Uploads and deletions can be denied together. A third fault comes amid a run under those. */
const MOST_AT_ONCE = 3;

/** The weight of a fault amid a run, which has many points. That of any other is 1. */
const AMID_RUN = 3;

const backup = { do: 'backup' } as const;
const percent = fc.oneof({ weight: 4, arbitrary: fc.nat(99) }, fc.constantFrom(0, 99));

/** A choice, with a step that a driver must be able to take for it. */
type Offer<Choice> = Choice & { readonly needs: BackupStep };

/** Only a second run and a writer come beside a run. A restore does not, since most tools lock it out or make no promise. */
function operationsOf(driver: Backups): readonly Offer<Operation<BackupStep>>[] {
  const offer = (
    name: string,
    variant: string,
    needs: BackupStep,
    steps: Steps = fc.constant([needs]),
    weight = 1,
  ) => ({
    name,
    variant,
    weight,
    needs,
    steps: () => steps,
  });
  const around = { do: 'nightsAround', boundary: 'clock change' } as const;
  const inZone = fc.record({
    do: fc.constant('setTimes' as const),
    times: randomTimes(),
    zone: fc.constantFrom(...zones),
  });
  const ends = fc.constantFrom(...boundaries.filter((each) => each !== around.boundary));
  // The changes of the second night reach the run that follows, with whichever fault that has.
  const changes = randomChanges(driver.source ?? 'folder').map((nights) =>
    withoutSorts(nights, driver.without).flatMap((each, nth): readonly BackupStep[] => [
      ...(nth > 0 ? [{ ...backup, days: 1 }] : []),
      ...(each.length > 0 ? [{ do: 'change', changes: each } as const] : []),
    ]),
  );
  const overlap = { do: 'interruptAfter', fault: 'overlap', percent: 0 } as const;
  const atProgram = { ...overlap, of: 'programs' } as const;
  const atAnyPoint = (step: typeof overlap): Steps => percent.map((share) => [{ ...step, percent: share }]);
  return [
    offer(operations.backup, 'one', backup),
    offer(
      operations.nights,
      'end of a period',
      around,
      ends.map((boundary) => [{ ...around, boundary }]),
    ),
    offer(
      operations.nights,
      'clock change',
      { do: 'setTimes', times: [] },
      inZone.map((step) => [step, around]),
    ),
    offer(operations.change, 'data', { do: 'change', changes: [] }, changes, 3),
    offer(operations.restore, 'late', { do: 'restoreLate' }),
    offer(operations.besideWrites, 'one', { do: 'breakSource', fault: 'changing' }),
    offer(operations.secondRun, 'at a request', overlap, atAnyPoint(overlap)),
    offer(operations.secondRun, 'at a program', atProgram, atAnyPoint(atProgram)),
  ];
}

/** For how many days runs fail: about as long as one of the job's promises reaches, or any time up to the longest. */
function failingDays(driver: Backups): fc.Arbitrary<number> {
  const { keep, days, horizonDays, outageRuns } = new Retention(driver);
  const reaches = [keep, days, 7 * (driver.keepWeekly ?? 0), horizonDays];
  const near = reaches.flatMap((each) => [each - 1, each, each + 1]).filter((each) => each > 0);
  return fc.oneof(fc.constantFrom(...near), fc.integer({ min: 1, max: Math.max(horizonDays + 1, outageRuns) }));
}

/**
 * All of these last, since what a fault has left stays in the store for the operations after it.
 *
 * Denials and neighbours are in force during any other fault. But a run has only one fault of its own, such as a kill or
 * a broken source, since the checks decide by that fault what the run may leave.
 */
function faultsOf(driver: Backups): readonly Offer<ScheduledFault<BackupStep>>[] {
  const offer = (
    name: string,
    variant: string,
    needs: BackupStep,
    begin: Steps = fc.constant([needs]),
    end: readonly BackupStep[] = [],
  ) => ({ name, variant, weight: 1, lasts: true, needs, steps: begin.map((steps) => ({ begin: steps, end })) });
  const denials = storeRequests.flatMap((request) => {
    const some = { do: 'denySome', request, after: 0 } as const;
    // Most runs store or delete only a few objects. The faults amid a run reach the later ones.
    const part = fc.record({ after: fc.nat(4), count: fc.integer({ min: 1, max: 2 }) }, { requiredKeys: ['after'] });
    const allow = [{ do: 'allow', request }] as const;
    return [
      offer(request, 'all', { do: 'deny', request }, undefined, allow),
      offer(
        request,
        'some',
        some,
        part.map((each) => [{ ...some, ...each }]),
        allow,
      ),
    ];
  });
  const amidRuns = requestFaults
    .filter((fault) => fault !== 'overlap')
    .flatMap((fault) => {
      const step = { do: 'interruptAfter', fault, percent: 0 } as const;
      // The second run meets what the first has left.
      const runs = fc.tuple(percent, fc.constantFrom(1, 1, 2));
      const steps = runs.map(([share, length]) => Array.from({ length }, () => ({ ...step, percent: share })));
      return { ...offer(fault, 'amid a run', step, steps), weight: AMID_RUN };
    });
  // The empty snapshots of an empty source would hide the damage of later steps, and nothing is judged after a fault
  // that is not promised. Fixed scenarios have both.
  const ofSource = sourceFaults
    .filter((fault) => fault !== 'empty' && fault !== 'changing' && !driver.unpromised?.includes(fault))
    .map((fault) => offer(fault, 'one run', { do: 'breakSource', fault }));
  const nightly = nightlyFaults.map((fault) => {
    const step = { do: 'failingNights', fault } as const;
    const steps = fc.oneof(
      fc.constant([step]),
      failingDays(driver).map((days) => [{ ...step, days }]),
    );
    return offer(fault === 'outage' ? 'put' : fault, 'night after night', step, steps);
  });
  // With more room than this, the plain data would fit.
  const room = fc.oneof(fc.constantFrom(0, 1, 4096), fc.nat(40_000));
  return [
    ...denials,
    ...amidRuns,
    ...ofSource,
    ...nightly,
    offer('short-pages', 'one run', { do: 'shortPages' }),
    offer('neighbour', 'all runs', { do: 'neighbour' }),
    offer(
      'full-tmp',
      'one run',
      { do: 'fillTemp', bytes: 0 },
      room.map((bytes) => [{ do: 'fillTemp', bytes }]),
    ),
    offer(
      'failed-restore',
      'amid a restore',
      { do: 'interruptRestore', percent: 0 },
      percent.map((share) => [{ do: 'interruptRestore', percent: share }]),
    ),
  ];
}

/** The one repertoire of a job. */
export function repertoires(driver: Backups): readonly [Repertoire<BackupStep>] {
  const canTake = (step: BackupStep): boolean => isOffered(step, driver);
  const offered = <Choice>(all: readonly Offer<Choice>[]) => all.filter(({ needs }) => canTake(needs));
  const nothing = fc.constant([]);
  const times = randomTimes().map((each) => [{ do: 'setTimes', times: each } as const]);
  const loseMachine = { do: 'loseMachine' } as const;
  return [
    {
      ...(driver.renewSource ? EXTENT.jobFile : EXTENT.driver),
      operations: offered(operationsOf(driver)),
      faults: offered(faultsOf(driver)),
      interruptions: [],
      mostAtOnce: MOST_AT_ONCE,
      ...(canTake({ do: 'setTimes', times: [] }) && { opening: fc.oneof(nothing, { weight: 2, arbitrary: times }) }),
      // No run can follow it, since the source is lost too.
      ...(canTake(loseMachine) && { closing: fc.oneof({ weight: 3, arbitrary: nothing }, fc.constant([loseMachine])) }),
    },
  ];
}
