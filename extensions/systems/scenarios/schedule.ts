/**
 * Draws the steps of a random scenario, for stores, libraries and backup jobs alike. A schedule is a row of faults. Any
 * operation may come just before one or under it, and a fault may stay in force while the next ones begin.
 *
 * Two things weight the draws. Steering favours what earlier scenarios have not had: a fault on a role, beside an
 * operation, or within another fault. Beyond those, a scenario keeps to a few faults, as in swarm testing: a bug that
 * needs one fault several times, or that another fault would repair, thus gets its chance.
 */

import * as fc from 'fast-check';
import { sumOf } from '../../../model/util/lists.ts';
import type { Step } from './check.ts';
import {
  type FaultSteps,
  type Interruption,
  type Operation,
  partnersOf,
  type Repertoire,
  type ScheduledFault,
} from './repertoire.ts';
import type { PairSide, Steering } from './steering.ts';

/** A scenario keeps to so many faults, and takes so many operations under each. */
const MOST = { favoured: 3, under: 2 };

/** How often a fault stays in force while the next begins, no operation comes just before one, and a scenario begins with a silence. */
const PERCENT = { overlapping: 33, unprepared: 25, silent: 10 };

/** The weight of beginning on a system that has served other scenarios, beside those of what needs a new one. */
const USED_SYSTEM_WEIGHT = 3;

/** A flaw may need its fault several times. So each role gets it so often in a row, once idle and once under load. */
const TIMES_IN_A_ROW = 3;

/** The steps of those, with an operation before the last time and the probe under it. */
const STEPS_OF_A_ROW = 2 * TIMES_IN_A_ROW + 1;

/** What is owed to a role counts so many times more than another pair, since it takes those along. */
const PRIORITY_OF_ROLES = 100;

/** While both are wanted, the load begins with the first fault after this share of a scenario. */
const IDLE_SHARE = 0.35;

/** The long wait with which a silence begins. */
const IDLE_SPELL: PairSide = { name: 'idle spell' };

/** After which share of a scenario the background begins. Some flaws show only while a system is idle. */
const BACKGROUND_FROM = [0, 0, 0.3, 0.6, Number.POSITIVE_INFINITY];

/** Weights may be fractions, but fast-check draws only whole numbers. */
const PRECISION = 2 ** 30;

function sidesOf({ operation, fault, variant }: Interruption<Step>): readonly [PairSide, PairSide] {
  return [{ name: operation }, { name: fault, variant }];
}

function roleOf({ name, role }: ScheduledFault<Step>): PairSide {
  return { name: `${name} ${role?.name}` };
}

function pairFor(
  operation: Operation<Step>,
  where: 'before' | 'under',
  fault: ScheduledFault<Step>,
): [PairSide, PairSide] {
  return [{ ...operation, where }, operation.isForEachRole ? roleOf(fault) : fault];
}

/** The drawing of one scenario. */
class Schedule<S extends Step> {
  readonly #repertoire: Repertoire<S>;
  readonly #random: fc.Random;
  readonly #steering: Steering | undefined;
  readonly #favoured: readonly string[];
  readonly #steps: S[] = [];
  readonly #inForce: { readonly fault: ScheduledFault<S>; readonly outage: FaultSteps<S> }[] = [];
  #hasBackground = false;
  /** During a silence, all that has happened since the last write. */
  #sinceWrite: PairSide[] | undefined;
  /** How many steps may come before the closing ones. */
  #room = 0;

  constructor(repertoire: Repertoire<S>, random: fc.Random, steering: Steering | undefined) {
    this.#repertoire = repertoire;
    this.#random = random;
    this.#steering = steering;
    const names = [...repertoire.faults, ...repertoire.interruptions.filter(({ isFirst }) => !isFirst)].map((each) => ({
      name: 'fault' in each ? each.fault : each.name,
      weight: each.weight,
    }));
    const length = random.nextInt(1, MOST.favoured);
    this.#favoured = Array.from({ length }, () => this.#choose(names, ({ weight }) => weight)?.name ?? []).flat();
  }

  draw(length: number): readonly S[] {
    const { opening, closing } = this.#repertoire;
    const last = closing === undefined ? [] : this.#drawn(closing);
    const room = Math.max(1, length - last.length);
    this.#room = room;
    const backgroundFrom = room * this.#drawn(fc.constantFrom(...BACKGROUND_FROM));
    this.#begin();
    if (opening !== undefined) this.#add(opening);
    this.#keepSilence();
    while (this.#steps.length < room) {
      if (this.#hasIdledEnough(backgroundFrom)) this.#startBackground();
      if (!this.#addFault()) break;
    }
    return [...this.#steps.slice(0, room), ...last].slice(0, length);
  }

  /** Steering keeps a scenario idle while some role has not had its fault so, or its first part if the load is wanted too. */
  #hasIdledEnough(drawnSteps: number): boolean {
    if (this.#steering === undefined) return this.#steps.length >= drawnSteps;
    return !this.#isWanted('idleness') || (this.#isWanted('load') && this.#steps.length >= IDLE_SHARE * this.#room);
  }

  /** Whether some role has yet to get its fault in this state. */
  #isWanted(state: 'load' | 'idleness'): boolean {
    return this.#repertoire.faults.some((fault) => fault.role && this.#gain({ name: state }, roleOf(fault)) > 0);
  }

  #startBackground(): void {
    const { background } = this.#repertoire;
    if (background === undefined || this.#hasBackground) return;
    this.#steps.push(...background.steps);
    this.#hasBackground = true;
  }

  /**
   * A write may repair what a fault has left, and resets the timers of an idle store. So one long wait is followed by
   * faults without any write, each after each other. All of them then profit from that one wait.
   */
  #keepSilence(): void {
    const { silence, faults } = this.#repertoire;
    if (silence === undefined || this.#steps.length > this.#room / 2) return;
    const isSteered = this.#steering !== undefined;
    if (isSteered ? this.#gain(IDLE_SPELL, IDLE_SPELL) === 0 : !this.#happens(PERCENT.silent)) return;
    this.#add(isSteered ? fc.constant(silence.longest) : silence.drawn);
    this.#note(IDLE_SPELL, IDLE_SPELL);
    const since = [IDLE_SPELL];
    this.#sinceWrite = since;
    const gainOf = ({ name }: PairSide): number =>
      isSteered ? sumOf(since.map((each) => this.#gain(each, { name }))) : 1;
    while (this.#steps.length < (isSteered ? this.#room : this.#room / 2)) {
      const silent = faults.filter((each) => each.isSilent && !this.#isInForce(each));
      const fault = this.#choose(silent, (each) => each.weight * gainOf(each));
      if (fault === undefined) break;
      this.#addEpisode(fault, this.#operationBefore(fault));
      for (const earlier of since) this.#note(earlier, { name: fault.name });
      since.push({ name: `silence since ${fault.name}` });
    }
    this.#sinceWrite = undefined;
  }

  #isInForce(fault: ScheduledFault<S>): boolean {
    return this.#inForce.some((each) => each.fault === fault);
  }

  /** A new system is dear. So a scenario asks for one while steering wants that, and otherwise only now and then. */
  #begin(): void {
    const { interruptions, operations, faults } = this.#repertoire;
    const amid = interruptions
      .filter(({ isFirst }) => isFirst)
      .map((each) => ({ weight: each.weight, gain: this.#gain(...sidesOf(each)), take: () => this.#interrupt(each) }));
    const firsts = operations.filter(({ place }) => place === 'first');
    const before = faults.flatMap((fault) =>
      partnersOf(fault, firsts).map((operation) => ({
        weight: operation.weight,
        gain: this.#gain(operation, { name: fault.name }),
        take: () => {
          this.#addEpisode(fault, operation);
          this.#note(operation, { name: fault.name });
        },
      })),
    );
    const all = [...amid, ...before];
    const steered = this.#choose(all, ({ weight, gain }) => weight * gain);
    const none = { weight: USED_SYSTEM_WEIGHT, take() {} };
    (steered ?? this.#choose([...all, none], ({ weight }) => weight))?.take();
  }

  /** Says whether there was any fault to add. */
  #addFault(): boolean {
    const { faults, interruptions } = this.#repertoire;
    const weightOf = (name: string, weight: number, gain: number): number =>
      weight * (gain + Number(this.#favoured.includes(name)));
    const episodes = faults
      .filter((fault) => !this.#isInForce(fault))
      .map((fault) => ({
        weight: weightOf(fault.name, fault.weight, this.#bestGain(fault)),
        take: () => this.#addEpisode(fault, this.#operationBefore(fault)),
      }));
    const amid = interruptions
      .filter(({ isFirst }) => !isFirst)
      .map((each) => ({
        weight: weightOf(each.fault, each.weight, this.#gain(...sidesOf(each))),
        take: () => this.#interrupt(each),
      }));
    const chosen = this.#choose([...episodes, ...amid], ({ weight }) => weight);
    chosen?.take();
    return chosen !== undefined;
  }

  #interrupt(interruption: Interruption<S>): void {
    this.#add(interruption.steps);
    this.#note(...sidesOf(interruption));
  }

  #addEpisode(fault: ScheduledFault<S>, before: Operation<S> | undefined): void {
    if (fault.startsBackground) this.#startBackground();
    // Another fault may leave this one nothing to hit, or keep an operation from beginning.
    const isAlone = this.#inForce.length === 0;
    const isRepeated = isAlone && before?.place !== 'first' && this.#repetitionGain(fault) > 0;
    const due = isAlone ? this.#dueUnder(fault) : [];
    const isAimed = isRepeated || due.length > 0 || this.#sinceWrite !== undefined;
    const outage = this.#drawn(isAimed ? (fault.role ?? fault).steps : fault.steps);
    if (isRepeated) {
      this.#note(...this.#repetitionOf(fault));
      for (let time = 1; time < TIMES_IN_A_ROW; time += 1) this.#steps.push(...outage.begin, ...outage.end);
    }
    if (before !== undefined) this.#operate(before);
    this.#steps.push(...outage.begin);
    for (const side of isAlone ? this.#surroundings : this.#faultsAround) this.#note(side, fault);
    if (isAlone && before !== undefined) this.#note(...pairFor(before, 'before', fault));
    if (!fault.lasts) {
      this.#steps.push(...outage.end);
      return;
    }
    this.#inForce.push({ fault, outage });
    const { probe } = this.#repertoire;
    this.#operateUnder(fault, isRepeated && probe !== undefined && due.length === 0 ? [probe] : due);
    // A chain of overlaps would take the steps that the roles need.
    const mayStay = isAlone || !this.#isWanted('load');
    const staying = this.#happens(PERCENT.overlapping) && mayStay ? this.#repertoire.mostAtOnce - 1 : 0;
    while (this.#inForce.length > staying) {
      const [ending] = this.#inForce.splice(this.#random.nextInt(0, this.#inForce.length - 1), 1);
      this.#steps.push(...(ending?.outage.end ?? []));
    }
  }

  #operateUnder(fault: ScheduledFault<S>, required: readonly Operation<S>[]): void {
    const isAlone = this.#inForce.length === 1;
    const take = (operation: Operation<S>): void => {
      if (isAlone && this.#steps.length < this.#room) this.#note(...pairFor(operation, 'under', fault));
      this.#operate(operation);
    };
    for (const operation of required) take(operation);
    for (let left = this.#random.nextInt(1, MOST.under) - required.length; left > 0; left -= 1) {
      const operation = this.#chooseOperation(fault, 'under');
      if (operation === undefined) break;
      take(operation);
    }
  }

  /** The operations that steering has yet to bring under the role of this fault. */
  #dueUnder(fault: ScheduledFault<S>): readonly Operation<S>[] {
    const isDue = (each: Operation<S>) => each.isForEachRole && this.#gain(...pairFor(each, 'under', fault)) > 0;
    return this.#possible(fault, 'under').filter(isDue);
  }

  #operationBefore(fault: ScheduledFault<S>): Operation<S> | undefined {
    return this.#happens(PERCENT.unprepared) ? undefined : this.#chooseOperation(fault, 'before');
  }

  #chooseOperation(fault: ScheduledFault<S>, where: 'before' | 'under'): Operation<S> | undefined {
    const isAlone = this.#inForce.every((each) => each.fault === fault);
    const gainOf = (operation: Operation<S>): number =>
      (isAlone ? this.#gain(...pairFor(operation, where, fault)) : 0) +
      (this.#sinceWrite && operation.name ? this.#gain(IDLE_SPELL, { name: operation.name }) : 0);
    return this.#choose(this.#possible(fault, where), (each) => each.weight * (1 + gainOf(each)));
  }

  #operate(operation: Operation<S>): void {
    this.#add(operation.steps(this.#inForce.at(-1)?.outage.begin ?? []));
    if (this.#sinceWrite !== undefined) this.#note(IDLE_SPELL, { name: operation.name });
  }

  /** Steps beyond the room are cut off, and try nothing. */
  #note(operation: PairSide, fault: PairSide): void {
    if (this.#steps.length <= this.#room) this.#steering?.note(operation, fault);
  }

  /** The operations that can meet this fault and all that are in force. */
  #possible(fault: ScheduledFault<S>, where: 'before' | 'under'): readonly Operation<S>[] {
    if (where === 'under' && !fault.lasts) return [];
    return partnersOf(fault, this.#repertoire.operations).filter(
      ({ place = where, needsBackground, isSilent, meets }) =>
        place === where &&
        (isSilent || this.#sinceWrite === undefined) &&
        (this.#hasBackground || !needsBackground) &&
        this.#inForce.every((each) => meets?.(each.fault) !== false),
    );
  }

  /** What a fault meets without any further step. */
  get #surroundings(): readonly PairSide[] {
    const names = this.#hasBackground ? (this.#repertoire.background?.operations ?? []) : [];
    return names.map((name) => ({ name, variant: 'background' }));
  }

  /** The faults in force, with each of which a further one makes a pair. Without roles, they are left to chance. */
  get #faultsAround(): readonly PairSide[] {
    return this.#inForce.flatMap(({ fault: { name, role } }) => (role ? [{ name, where: 'around' }] : []));
  }

  /** Each role makes a pair of its own with the load and with idleness. */
  #repetitionOf(fault: ScheduledFault<S>): readonly [PairSide, PairSide] {
    return [{ name: this.#hasBackground ? 'load' : 'idleness' }, roleOf(fault)];
  }

  /** A silence has no room for the probe, and the end of a scenario none for the row. */
  #repetitionGain(fault: ScheduledFault<S>): number {
    const fits = this.#sinceWrite === undefined && this.#steps.length + STEPS_OF_A_ROW <= this.#room;
    return fault.role !== undefined && fits ? this.#gain(...this.#repetitionOf(fault)) : 0;
  }

  #bestGain(fault: ScheduledFault<S>): number {
    const around = this.#faultsAround;
    if (around.length > 0) return Math.max(...around.map((each) => this.#gain(each, fault)));
    const placed = (['before', 'under'] as const).flatMap((where) =>
      this.#possible(fault, where).map((each) => this.#gain(...pairFor(each, where, fault))),
    );
    const gains = [...this.#surroundings.map((each) => this.#gain(each, fault)), ...placed];
    return Math.max(0, ...gains) + PRIORITY_OF_ROLES * (this.#repetitionGain(fault) + this.#dueGain(fault));
  }

  #dueGain(fault: ScheduledFault<S>): number {
    return sumOf(this.#dueUnder(fault).map((each) => this.#gain(...pairFor(each, 'under', fault))));
  }

  #gain(operation: PairSide, fault: PairSide): number {
    return this.#steering?.gain(operation, fault) ?? 0;
  }

  /** Undefined if nothing has any weight. */
  #choose<T>(choices: readonly T[], weightOf: (choice: T) => number): T | undefined {
    const weights = choices.map(weightOf);
    let left = (this.#random.nextInt(0, PRECISION - 1) / PRECISION) * sumOf(weights);
    return choices.find((_, nth) => {
      left -= weights[nth] ?? 0;
      return left < 0;
    });
  }

  #happens(percent: number): boolean {
    return this.#random.nextInt(0, 99) < percent;
  }

  #add(steps: fc.Arbitrary<readonly S[]>): void {
    this.#steps.push(...this.#drawn(steps));
  }

  #drawn<T>(arbitrary: fc.Arbitrary<T>): T {
    return arbitrary.generate(this.#random, undefined).value;
  }
}

/**
 * At most `length` steps.
 * @param steering gets the pairs of these steps. Without it, the draws follow only the weights.
 */
export function drawSchedule<S extends Step>(
  repertoire: Repertoire<S>,
  length: number,
  random: fc.Random,
  steering?: Steering,
): readonly S[] {
  const { searches } = repertoire;
  if (searches !== undefined && random.nextInt(0, 99) < searches.percent)
    return searches.steps(length).generate(random, undefined).value;
  return new Schedule(repertoire, random, steering).draw(length);
}
