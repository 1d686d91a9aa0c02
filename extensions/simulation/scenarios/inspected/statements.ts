import { inTurn, oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import * as Script from '../../../../model/commands/script.ts';
import { commonOpening, DROP_BUILTIN_VOLUME, patternOf, subjects } from '../../../../model/grammar/grammar.ts';
import { names } from '../../../../model/grammar/names.ts';
import { type Choice, derived } from '../../../../model/grammar/patterns.ts';
import type { Subject } from '../../../../model/grammar/subject.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { monitors, withMonitors } from './monitored.ts';

const { changeLeader, crashFrontend, restartFrontend, times, wait } = Script;
const all: readonly Subject[] = Object.values(subjects);
const withBackends = all.filter(({ onlyWith }) => onlyWith !== 'sharedData');
const withSharedData = all.filter(({ onlyWith }) => onlyWith !== 'backends');
/** Longer than the interval of snapshots with a job, and than the least time for which the recycle bin keeps anything. */
const longWait = wait(700_000);
/** A frontend takes routine loads only when it has counted its nodes. */
const untilCounted = wait(25_000);
const snapshotsOn: Command = { do: 'enableSnapshots', volume: 'v2' };

/** Draws the statements of one scenario. */
class Writer {
  readonly #random: Random;
  readonly #subjects: readonly Subject[];
  /** Which name of each kind was used last. */
  readonly #last = new Map<string, number>();

  constructor(about: readonly Subject[], random: Random) {
    this.#subjects = about;
    this.#random = random;
  }

  opening(): Command[] {
    return this.each([...new Set([...commonOpening, ...this.#subjects.flatMap(({ opening }) => opening)])]);
  }

  some(count: number): Command[] {
    const patterns = this.#subjects.flatMap(({ statements }) => statements);
    return times(count, () => this.each([oneOf(this.#random, patterns)]));
  }

  each(patterns: readonly string[]): Command[] {
    return patterns.map((text) => ({ do: 'statement', sql: derived(patternOf(text), (each) => this.#choose(each)) }));
  }

  /** Every other name is the last one again, so that what was dropped is also recovered. */
  #choose({ among, rule = '' }: Choice) {
    const isAgain = rule in names && oneIn(this.#random, 2);
    const nth = isAgain ? (this.#last.get(rule) ?? 0) : this.#random.below(among.length);
    this.#last.set(rule, nth);
    return inTurn(among, nth);
  }
}

/** As in a swarm, a scenario has few subjects: two in turn, and two by chance. */
function writerFor(nth: number, among: readonly Subject[], random: Random): Writer {
  const about = [inTurn(among, 2 * nth), inTurn(among, 2 * nth + 1), oneOf(random, among), oneOf(random, among)];
  return new Writer(about, random);
}

/**
 * The nth scenario of statements on a cluster with backends. Every other one goes on under new leaders. The rest keep theirs, since
 * fields that no image holds are compared only with a leader that has run all statements itself.
 */
export function statementsWithLeaders(nth: number, options: WalkOptions, random: Random): Scenario {
  const writer = writerFor(nth, withBackends, random);
  const term = (count: number) => [...writer.some(count), wait(1000 * oneOf(random, [1, 2, 11, 22]))];
  const election = nth % 2 === 0 ? [] : [changeLeader, wait(4_000)];
  const terms = [...term(14), ...term(10), ...election, ...term(10), ...election, ...term(4)];
  const first = [Script.createTable(), Script.load('l1'), ...writer.opening()];
  return scenarioOf([...first, ...withMonitors(terms, 20, random)], options);
}

/** Objects of every kind, a new leader, and more statements. */
export function statementsWithUpgrade(options: WalkOptions, random: Random): Scenario {
  const writer = new Writer(withBackends, random);
  const before = [Script.createTable(), Script.load('l1'), ...writer.opening(), ...writer.some(25), wait(2_000)];
  return scenarioOf([...before, changeLeader, wait(4_000), ...writer.some(20), Script.query], options);
}

/** Objects of every kind with shared data, these further commands, and a snapshot of it all. */
export function statementsWithSnapshot(further: readonly Command[], options: WalkOptions, random: Random): Scenario {
  const writer = new Writer(withSharedData, random);
  const objects = [...writer.opening(), ...writer.some(25), ...writer.opening(), ...further];
  return scenarioOf([untilCounted, ...objects, snapshotsOn, longWait, longWait], options);
}

/** Statements with shared data, through a snapshot, a restart, and the erasure of what was dropped. */
export function statementsWithRestart(nth: number, options: WalkOptions, random: Random): Scenario {
  const writer = writerFor(nth, withSharedData, random);
  if (nth % 4 === 1) return scenarioOf(withoutBuiltinVolume(writer), options);
  const first = [
    untilCounted,
    ...writer.opening(),
    ...writer.some(20),
    snapshotsOn,
    longWait,
    ...writer.some(10),
    ...monitors,
  ];
  const dropped = writer.each(['DROP DATABASE g_db']);
  const later = [...writer.some(10), ...dropped, Script.snapshotsOff, longWait];
  return scenarioOf([...first, crashFrontend, restartFrontend, ...withMonitors(later, 8, random)], options);
}

/** The volume is dropped shortly before the recycle bin erases a database, and while another one is in use. */
function withoutBuiltinVolume(writer: Writer): Command[] {
  const erased = [...subjects.databases.opening, 'DROP DATABASE g_other'];
  return [
    untilCounted,
    ...writer.each([...subjects.volumes.opening, ...erased]),
    ...writer.opening(),
    wait(598_000),
    ...writer.each([DROP_BUILTIN_VOLUME]),
    wait(30_000),
    ...writer.some(15),
    ...[crashFrontend, restartFrontend, ...writer.some(5)],
  ];
}

/** Statements, a snapshot, its restore, and more statements. A restore boots a JVM, so one scenario has all subjects. */
export function statementsWithRestore(options: WalkOptions, random: Random): Scenario {
  const writer = new Writer(withSharedData, random);
  // What chance has dropped is created again, so that the snapshot has objects of every kind.
  const before = [untilCounted, ...writer.opening(), ...writer.some(50), ...writer.opening(), snapshotsOn];
  // Some releases make no snapshot in their first interval.
  return scenarioOf([...before, longWait, longWait, ...writer.some(5), Script.restore(), ...writer.some(10)], options);
}

function scenarioOf(commands: readonly Command[], { profile, suite, topology }: WalkOptions): Scenario {
  const choices = commands.map(() => []);
  return { profile: profile.name, suite, topology: topology ?? plainCluster(3), commands, choices };
}
