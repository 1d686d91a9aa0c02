/**
 * Compares two stores after a search on each. Whatever the searches suggest as a difference is repeated on new systems of
 * both, in turns, and is dropped as soon as their results overlap.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import { type Incident, rowId, staysAlive, staysAliveBeside } from '../../../engine/search/index.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { type Both, opposite, type Side, sides } from '../../../model/util/sides.ts';
import { costIn, incidentsIn, WRITES_LOST } from '../../../reports/cases/incidents.ts';
import type { CaseRecord } from '../../../reports/cases/record.ts';
import { systemFixture } from '../runner/fixture.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { UNBOUNDED } from '../stores/checks/costs/cells.ts';
import type { Bench, Repeat } from './bench.ts';
import { costsMore, exceeds, worseSide } from './noise.ts';
import { medianOf, type Speed, speedOf } from './price.ts';

/** A result that is as likely as its opposite falls to one side so often in one of a thousand comparisons. */
export const ROUNDS = 5;

/** A promise counts as broken by one side if its scenario has failed there in so many of the rounds, and never on the other. */
const FAILURES = 3;

/** A promise that the search has seen broken by one side only. */
export interface OneSided {
  readonly property: string;
  readonly brokenBy: Side;
  readonly scenario: SystemScenario;
  /** How often its scenario has failed again. */
  readonly failures: Record<Side, number>;
  /** How often it has passed. */
  readonly passes: Record<Side, number>;
}

/** A cell in which the two tables seem to differ. */
export interface CellDifference {
  /** The id of its row. */
  readonly row: string;
  readonly column: string;
  readonly worse: Side;
  /** The id of the scenario that has shown the worse cost. */
  readonly scenarioId: string;
  readonly repeats: Both<(Incident | undefined)[]>;
  /** The violations of each repeat of that scenario on the target. */
  readonly violations: Repeat['violations'][];
}

/** What the repeats have shown. */
export interface Differences {
  readonly promises: readonly OneSided[];
  /** Those that all rounds have shown. */
  readonly cells: readonly CellDifference[];
  readonly speeds: Both<readonly Speed[]>;
  /** The side that is slower, by each figure. */
  readonly slower: Readonly<Partial<Record<keyof Speed, Side | undefined>>>;
  /** Why the rounds have ended early. */
  readonly obstacle?: string | undefined;
}

/** What the repeats need of a bench. */
export type Repeater = Pick<Bench, 'fixedScenario' | 'promises' | 'repeat' | 'store' | 'close'>;

/** How the repeats are run. */
export interface RepeatOptions {
  open(side: Side): Promise<Repeater>;
  isOver(): boolean;
  onStep(text: string): void;
}

/** Whether the repeats show that only one side breaks a promise. */
export function isConfirmed({ brokenBy, failures, passes }: OneSided): boolean {
  const other = opposite[brokenBy];
  return failures[brokenBy] >= FAILURES && failures[other] === 0 && passes[other] === ROUNDS;
}

/** Whether the other side has broken the promise too. */
export function isShared({ brokenBy, failures }: OneSided): boolean {
  return failures[opposite[brokenBy]] > 0;
}

/**
 * A loss that no budget accepts, a missed deadline, or an outage that does not end. What breaks no promise is accepted,
 * such as the loss of a fixed leader's machine, or any loss where durability is not promised.
 */
function isForbidden(row: Incident | undefined, column: string, violations: Repeat['violations'] = []): boolean {
  const cost = row && costIn(row, column);
  if (cost === undefined || violations.length === 0) return false;
  if (column === WRITES_LOST) return !cost.isWithinBudget;
  return violations.some(({ mustRecur }) => mustRecur || cost.harm >= UNBOUNDED);
}

/** Whether the target does more of a harm that it must not do at all. */
export function isUnacceptable({ worse, column, repeats, violations }: CellDifference): boolean {
  return worse === 'target' && repeats.target.every((row, nth) => isForbidden(row, column, violations[nth]));
}

function violationsOf({ result }: CaseRecord) {
  return result.findings.filter(({ status }) => status === 'violation');
}

function oneSidedIn(records: Both<CaseRecord>): readonly OneSided[] {
  const all = sides.flatMap((brokenBy) => {
    const other = records[opposite[brokenBy]];
    const broken = violationsOf(other).flatMap(({ failure, alsoBreaks = [] }) => [failure.property, ...alsoBreaks]);
    // A selected scenario can break any promise. Only the repeats tell whether the other side makes that one.
    const possible = [
      ...other.properties,
      ...(other.notSelected ?? []),
      staysAlive,
      ...other.properties.map(({ id }) => staysAliveBeside(id)),
    ];
    const promised = possible.map(({ id }) => id).filter((id) => !broken.includes(id));
    return violationsOf(records[brokenBy]).flatMap(({ failure: { property }, scenario }) => {
      const stored = systemFixture.check(scenario.fixture);
      if (!promised.includes(property) || !('value' in stored)) return [];
      const counts = { failures: { base: 0, target: 0 }, passes: { base: 0, target: 0 } };
      return { property, brokenBy, scenario: stored.value.scenario, ...counts };
    });
  });
  return distinctBy(all, ({ property }) => property);
}

function sideThatCostsMore(
  rows: Both<readonly (Incident | undefined)[]>,
  column: string,
  speeds?: Both<readonly Speed[]>,
): Side | undefined {
  const cellsOf = (side: Side) => {
    const perSecond = medianOf(speeds?.[side].map((speed) => speed.perSecond) ?? []);
    return rows[side].map((row) => ({ cost: row && costIn(row, column), perSecond }));
  };
  return worseSide({ base: cellsOf('base'), target: cellsOf('target') }, (one, other) =>
    costsMore(one.cost, other.cost, one.perSecond && other.perSecond ? one.perSecond / other.perSecond : 1),
  );
}

function seemingDifferences(records: Both<CaseRecord>): readonly CellDifference[] {
  const ofTarget = incidentsIn(records.target);
  return incidentsIn(records.base).flatMap((base) => {
    const row = rowId(base);
    const rows = { base, target: ofTarget.find((each) => rowId(each) === row) };
    return base.costs.flatMap(({ column }) => {
      const worse = sideThatCostsMore({ base: [rows.base], target: [rows.target] }, column);
      const scenarioId = worse && rows[worse]?.scenarioId;
      return worse && scenarioId !== undefined
        ? { row, column, worse, scenarioId, repeats: { base: [], target: [] }, violations: [] }
        : [];
    });
  });
}

function slowerIn(speeds: Both<readonly Speed[]>): Differences['slower'] {
  return {
    latencyMs: worseSide(speeds, (one, other) => exceeds(one.latencyMs, other.latencyMs)),
    perSecond: worseSide(speeds, (one, other) => exceeds(other.perSecond, one.perSecond)),
  };
}

/** Plays each fixed scenario once, also where a cell and a promise both need it. */
async function repeatAll(cells: readonly CellDifference[], promises: readonly OneSided[], side: Side, bench: Repeater) {
  const played = new Map<unknown, Repeat>();
  async function repeatOf(scenario: SystemScenario): Promise<Repeat> {
    const key = scenario.id ?? scenario;
    const repeat = played.get(key) ?? (await bench.repeat(scenario));
    played.set(key, repeat);
    return repeat;
  }
  for (const { property, scenario, failures, passes } of promises) {
    const { violations, obstacle } = await repeatOf(scenario);
    if (violations.some((each) => each.property === property)) failures[side] += 1;
    else if (violations.length === 0 && obstacle === undefined) passes[side] += 1;
  }
  for (const { scenarioId, row, repeats, violations } of cells) {
    const scenario = bench.fixedScenario(scenarioId);
    const repeat = scenario && (await repeatOf(scenario));
    repeats[side].push(repeat?.rows.find((each) => rowId(each) === row));
    if (side === 'target') violations.push(repeat?.violations ?? []);
  }
}

/** The two stores never run at once, since they would slow each other down, and may have the same fixed addresses. */
export async function differencesOf(records: Both<CaseRecord>, options: RepeatOptions): Promise<Differences> {
  let promises = oneSidedIn(records);
  const speeds: Both<Speed[]> = { base: [], target: [] };
  let cells = seemingDifferences(records);
  const isSpeedOpen = (): boolean => Object.values(slowerIn(speeds)).some(Boolean);

  async function play(side: Side, measuresSpeed: boolean): Promise<void> {
    const isOpen = (each: OneSided): boolean => !isShared(each) && each.failures[side] < FAILURES;
    if (!promises.some(isOpen) && cells.length === 0 && !measuresSpeed) return;
    const bench = await options.open(side);
    try {
      promises = promises.filter(({ property, brokenBy }) => brokenBy === side || bench.promises(property));
      await repeatAll(cells, promises.filter(isOpen), side, bench);
      const store = measuresSpeed ? await bench.store() : undefined;
      const speed = store && (await speedOf(store));
      if (speed) speeds[side].push(speed);
    } finally {
      await bench.close();
    }
  }

  try {
    for (let round = 1; round <= ROUNDS; round += 1) {
      const measuresSpeed = round === 1 || isSpeedOpen();
      for (const side of sides) {
        options.onStep(`repeating what seems to differ on the ${side}, round ${round} of at most ${ROUNDS}`);
        await play(side, measuresSpeed);
        if (options.isOver()) throw new TargetError('unable', 'the run was interrupted, or its --time was over');
      }
      cells = cells.filter(({ repeats, column, worse }) => sideThatCostsMore(repeats, column, speeds) === worse);
    }
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    return { promises, cells: [], speeds, slower: {}, obstacle: `the repeats did not end: ${error.message}` };
  }
  const isComplete = sides.every((side) => speeds[side].length === ROUNDS);
  return { promises, cells, speeds, slower: isComplete ? slowerIn(speeds) : {} };
}
