/**
 * Draws the steps of a random scenario, for stores, libraries and backup jobs alike. A schedule is a row of faults. Any
 * operation may come just before one or under it, and a fault may stay in force while the next ones begin.
 *
 * Two things weight the draws. Steering favours the pairs of an operation and a fault that earlier scenarios have not
 * had. Beyond those, a scenario keeps to a few faults, as in swarm testing: a bug that needs one fault several times, or
 * that another fault would repair, thus gets its chance.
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

/** So many times more likely is a pair that is new, and one of which only the variants are new. */
const STEERING = { pair: 300, variants: 20 };

/** A scenario keeps to so many faults, and takes so many operations under each. */
const MOST = { favoured: 3, under: 2 };

/** How often a fault stays in force while the next begins, and how often no operation comes just before one. */
const PERCENT = { overlapping: 33, unprepared: 25 };

/** The weight of beginning on a system that has served other scenarios, beside those of what needs a new one. */
const USED_SYSTEM_WEIGHT = 3;

/** A flaw may need its fault several times. So each aim of a fault comes so often in a row, once idle and once under load. */
const TIMES_IN_A_ROW = 3;

/** After which share of a scenario the background begins. Some flaws show only while a system is idle. */
const BACKGROUND_FROM = [0, 0, 0.3, 0.6, Number.POSITIVE_INFINITY];

/** Weights may be fractions, but fast-check draws only whole numbers. */
const PRECISION = 2 ** 30;

/** One side of a pair. */
interface Side {
  readonly name?: string | undefined;
  /** An operation just before a fault and the same one under it make two pairs. */
  readonly where?: 'before' | 'under';
  readonly variant?: string | undefined;
}

/** The pairs that the scenarios of a run have had so far. */
export class Steering {
  readonly #pairs = new Set<string>();
  readonly #variants = new Set<string>();

  /** How many pairs there have been, without their variants. */
  get size(): number {
    return this.#pairs.size;
  }

  /** By how much a choice gains that would bring these together. */
  gain(operation: Side, fault: Side): number {
    if (operation.name === undefined) return 0;
    const [pair, variants] = keysOf(operation, fault);
    if (!this.#pairs.has(pair)) return STEERING.pair;
    return this.#variants.has(variants) ? 0 : STEERING.variants;
  }

  note(operation: Side, fault: Side): void {
    if (operation.name === undefined) return;
    const [pair, variants] = keysOf(operation, fault);
    this.#pairs.add(pair);
    this.#variants.add(variants);
  }
}

function keysOf(operation: Side, fault: Side): readonly [pair: string, variants: string] {
  const pair = `${operation.name}/${operation.where}/${fault.name}`;
  return [pair, `${pair}/${operation.variant}/${fault.variant}`];
}

function sidesOf({ operation, fault, variant }: Interruption<Step>): readonly [Side, Side] {
  return [{ name: operation }, { name: fault, variant }];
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
    const { opening, closing, background } = this.#repertoire;
    const last = closing === undefined ? [] : this.#drawn(closing);
    const room = Math.max(1, length - last.length);
    this.#room = room;
    const backgroundFrom = room * this.#drawn(fc.constantFrom(...BACKGROUND_FROM));
    this.#begin();
    if (opening !== undefined) this.#add(opening);
    while (this.#steps.length < room) {
      if (background !== undefined && !this.#hasBackground && this.#hasIdledEnough(backgroundFrom)) {
        this.#steps.push(...background.steps);
        this.#hasBackground = true;
      }
      if (!this.#addFault()) break;
    }
    return [...this.#steps.slice(0, room), ...last].slice(0, length);
  }

  /** Steering keeps half of a scenario idle for as long as some fault has not come so, and afterwards none. */
  #hasIdledEnough(drawnSteps: number): boolean {
    if (this.#steering === undefined) return this.#steps.length >= drawnSteps;
    const isWanted = this.#repertoire.faults.some((fault) => this.#repetitionGain(fault) > 0);
    return !isWanted || this.#steps.length >= this.#room / 2;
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
      .filter((fault) => !this.#inForce.some((each) => each.fault === fault))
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
    // Another fault may leave this one nothing to hit, or keep an operation from beginning.
    const isAlone = this.#inForce.length === 0;
    const note = (side: Side): void => {
      if (isAlone) this.#note(side, fault);
    };
    const outage = this.#drawn(fault.steps);
    if (isAlone && before?.place !== 'first' && !fault.isUncounted && this.#repetitionGain(fault) > 0) {
      for (let time = 1; time < TIMES_IN_A_ROW; time += 1) this.#steps.push(...outage.begin, ...outage.end);
    }
    if (before !== undefined) this.#operate(before);
    this.#steps.push(...outage.begin);
    for (const side of this.#surroundings) note(side);
    if (isAlone) this.#note(...this.#repetitionOf(fault));
    if (before !== undefined) note({ ...before, where: 'before' });
    if (!fault.lasts) {
      this.#steps.push(...outage.end);
      return;
    }
    this.#inForce.push({ fault, outage });
    for (let left = this.#random.nextInt(1, MOST.under); left > 0; left -= 1) {
      const operation = this.#chooseOperation(fault, 'under');
      if (operation === undefined) break;
      this.#operate(operation);
      note({ ...operation, where: 'under' });
    }
    const staying = this.#happens(PERCENT.overlapping) ? this.#repertoire.mostAtOnce - 1 : 0;
    while (this.#inForce.length > staying) {
      const [ending] = this.#inForce.splice(this.#random.nextInt(0, this.#inForce.length - 1), 1);
      this.#steps.push(...(ending?.outage.end ?? []));
    }
  }

  #operationBefore(fault: ScheduledFault<S>): Operation<S> | undefined {
    return this.#happens(PERCENT.unprepared) ? undefined : this.#chooseOperation(fault, 'before');
  }

  #chooseOperation(fault: ScheduledFault<S>, where: 'before' | 'under'): Operation<S> | undefined {
    const isAlone = this.#inForce.every((each) => each.fault === fault);
    const gainOf = (operation: Operation<S>): number => (isAlone ? this.#gain({ ...operation, where }, fault) : 0);
    return this.#choose(this.#possible(fault, where), (each) => each.weight * (1 + gainOf(each)));
  }

  #operate(operation: Operation<S>): void {
    this.#add(operation.steps(this.#inForce.at(-1)?.outage.begin ?? []));
  }

  /** Steps beyond the room are cut off, and try nothing. */
  #note(operation: Side, fault: Side): void {
    if (this.#steps.length <= this.#room) this.#steering?.note(operation, fault);
  }

  /** The operations that can meet this fault and all that are in force. */
  #possible(fault: ScheduledFault<S>, where: 'before' | 'under'): readonly Operation<S>[] {
    if (where === 'under' && !fault.lasts) return [];
    return partnersOf(fault, this.#repertoire.operations).filter(
      ({ place = where, needsBackground, meets }) =>
        place === where &&
        (this.#hasBackground || !needsBackground) &&
        this.#inForce.every((each) => meets?.(each.fault) !== false),
    );
  }

  /** What a fault meets without any further step. */
  get #surroundings(): readonly Side[] {
    const names = this.#hasBackground ? (this.#repertoire.background?.operations ?? []) : [];
    return names.map((name) => ({ name, variant: 'background' }));
  }

  /** Each aim makes a pair of its own with the load and with idleness. Only a system with a load tells those apart. */
  #repetitionOf({ name, variant }: ScheduledFault<S>): readonly [Side, Side] {
    const state = this.#hasBackground ? 'load' : 'idleness';
    return [{ name: this.#repertoire.background && state }, { name: `${name} ${variant}` }];
  }

  #repetitionGain(fault: ScheduledFault<S>): number {
    return this.#gain(...this.#repetitionOf(fault));
  }

  #bestGain(fault: ScheduledFault<S>): number {
    const placed = (['before', 'under'] as const).flatMap((where) =>
      this.#possible(fault, where).map((each) => ({ ...each, where })),
    );
    const gains = [...this.#surroundings, ...placed].map((each) => this.#gain(each, fault));
    return Math.max(0, ...gains) + this.#repetitionGain(fault);
  }

  #gain(operation: Side, fault: Side): number {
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
