import * as fc from 'fast-check';
import type { DiskFault } from '../../../../model/commands/unmodelled.ts';
import {
  type BackendTask,
  backendNumbers,
  type Clone,
  changeKinds,
  diskKinds,
  type Kill,
  type Operation,
  type Sequence,
  type Write,
} from '../model/operations.ts';

/** Few keys, so that loads overwrite and delete each other's rows. */
const keys = (most: number) => fc.uniqueArray(fc.integer({ min: 1, max: 6 }), { maxLength: most });
const oneIn = (times: number) => fc.nat(times - 1).map((drawn) => drawn === 0 || undefined);
const order = fc.shuffledSubarray([...backendNumbers], { minLength: backendNumbers.length });

/** All that a move may need. It takes what it is about. */
const dice = fc.record({
  pick: fc.nat(9_999),
  backends: order,
  others: order,
  count: fc.constantFrom<number>(1, 2, 2, 3, 3),
  behind: fc.constantFrom(undefined, undefined, undefined, 1, 2, 3),
  disk: fc.constantFrom(...diskKinds),
  keys: keys(4),
  deletes: keys(2),
  gapMs: fc.constantFrom(undefined, undefined, 2, 5, 15, 50),
  often: oneIn(2),
  seldom: oneIn(5),
  shadow: oneIn(2),
});
type Dice = typeof dice extends fc.Arbitrary<infer Value> ? Value : never;
type Dices = readonly [Dice, Dice, Dice];

/** Turns dice into operations that mostly make sense after the earlier ones. */
class Writer {
  #loads = 0;
  #hasShadow = false;
  /** The backend that is given every load, and from which most clones come. */
  #intactBackend = 1;
  /** The publications and aborts that were not sent yet. */
  #late: BackendTask[] = [];

  readonly #moves: readonly (readonly [weight: number, (dices: Dices) => readonly Operation[]])[] = [
    [8, ([one]) => this.#load(one)],
    [8, ([one]) => this.#twice(one, this.#task(one))],
    [3, (dices) => this.repair(dices, [])],
    [3, (dices) => this.#slowLoad(dices, [])],
    [2, () => this.#late.splice(0)],
    [3, ([one, ...others]) => this.#held(one, others)],
    [2, ([one]) => [{ do: 'read', ...this.#place(one), behind: one.behind }]],
    [1, ([one, other]) => this.#retry(one, other)],
    [2, ([one, other]) => this.#replace(one, other)],
    [1, ([one, other]) => (one.often ? this.#alter(one, other) : [])],
  ];

  /** A few operations that belong together. */
  move(dices: Dices, mayRace: boolean): readonly Operation[] {
    if (mayRace && dices[2].count === 2) return this.#race(dices);
    const moves = this.#moves.flatMap(([weight, move]) => Array.from({ length: weight }, () => move));
    return moves[dices[2].pick % moves.length]?.(dices) ?? [];
  }

  /** A kill during a task that has something to do, which is then sent again. */
  kill(kill: Kill, [drawn, other]: Dices): readonly Operation[] {
    const one = aimedAt(kill.on, drawn);
    if (other.seldom) return other.often ? [kill] : this.#slowLoad([one, other, other], [kill]);
    const { before, task } = this.#prepared(one, other);
    return task.on === kill.on ? [...before, { ...kill, during: task }, task] : [...before, kill, task];
  }

  /** A fault of a disk after a task, a load or a schema change. The task is sent again, as a frontend would. */
  strike(kill: Kill, [drawn, other, third]: Dices): readonly Operation[] {
    const [{ on }, one] = [kill, aimedAt(kill.on, drawn)];
    if (third.pick % 6 === 0) {
      // A primary replica would wait long for a secondary one that has died.
      const isCutShort = kill.by !== 'power' || kill.at !== 100;
      const write: Write = { ...this.#write({ ...one, count: 3 }), ...(isCutShort && { direct: true }) };
      return [
        { ...kill, during: write },
        ...write.to.map((each): Operation => ({ do: 'publish', load: write.load, on: each })),
      ];
    }
    if (third.pick % 6 > 1 || this.#hasShadow) return this.kill(kill, [one, other, third]);
    const alter: BackendTask = { do: 'alter', on };
    const rest = this.#alter(one, other).filter((each) => each.do !== 'alter' || each.on !== on);
    return [...this.#late.splice(0), ...rest, { ...kill, during: alter }, alter];
  }

  /** A replica misses a load, and is repaired after these operations. Then it gets a task. */
  repair([one, other, third]: Dices, meanwhile: readonly Operation[]): readonly Operation[] {
    const clone = this.#clone(one);
    const missed = this.#load({ ...other, backends: one.backends.slice(1) });
    const compaction: Operation[] = third.often ? [{ do: 'compact', on: clone.from, shadow: clone.shadow }] : [];
    return [...missed, ...compaction, ...meanwhile, clone, this.#task(aimedAt(clone.on, third))];
  }

  #prepared(one: Dice, other: Dice): { readonly before: readonly Operation[]; readonly task: BackendTask } {
    const task = this.#task(one);
    const { on } = this.#place(one);
    if (task.do === 'migrate') return { before: this.#late.splice(0), task };
    if (task.do === 'clone' && other.often && on !== this.#intactBackend)
      return { before: [{ do: 'drop', ...this.#place(one), force: other.shadow }], task };
    if (task.do !== 'publish') return { before: [], task };
    const write = this.#write({ ...other, count: 3 });
    const publications = write.to.map((each): BackendTask => ({ do: 'publish', load: write.load, on: each }));
    return { before: [write, ...publications.filter((each) => each.on !== on)], task: { ...task, load: write.load } };
  }

  #place({ backends: [on = 1], shadow }: Dice) {
    return { on, shadow: this.#hasShadow ? shadow : undefined };
  }

  #write({ backends, count, keys, deletes, seldom }: Dice): Write {
    const to = [...new Set([this.#intactBackend, ...backends.slice(0, count)])];
    return { do: 'write', load: ++this.#loads, to, keys, deletes, direct: seldom };
  }

  #load(one: Dice): readonly Operation[] {
    const write = this.#write(one);
    const end = one.pick % 10 === 0 ? 'abort' : 'publish';
    const ends = write.to.map((on): BackendTask => ({ do: end, load: write.load, on }));
    this.#late.push(...ends.splice(ends.length - (one.often ? 0 : (one.behind ?? 0))));
    return [write, ...ends];
  }

  /** One replica is still being written when it gets a task, and these operations come. */
  #slowLoad([one, other]: Dices, meanwhile: readonly Operation[]): readonly Operation[] {
    const { on } = this.#place(one);
    const write = { ...this.#write(one), to: one.backends.slice(1) };
    const slow = { on, load: write.load };
    const task = this.#task(aimedAt(on, other));
    const ends = one.others.map((each): Operation => ({ do: 'publish', ...slow, on: each }));
    return [
      ...this.#late.splice(0),
      write,
      { do: 'open', ...slow },
      task,
      ...meanwhile,
      { do: 'close', ...slow },
      ...ends,
    ];
  }

  #clone(one: Dice): Clone {
    const place = this.#place(one);
    const from = one.seldom || place.on === this.#intactBackend ? (one.backends[1] ?? 1) : this.#intactBackend;
    return { do: 'clone', ...place, from, disk: one.disk, behind: one.count === 1 ? one.behind : undefined };
  }

  #task(one: Dice): BackendTask {
    const place = this.#place(one);
    const [{ on }, load] = [place, Math.max(1, this.#loads - (one.behind ?? 0))];
    const usual: readonly BackendTask[] = [
      this.#clone(one),
      { do: 'publish', on, load },
      { do: 'migrate', ...place, disk: one.disk, asClone: one.often },
      { do: 'compact', ...place },
    ];
    const drop: BackendTask[] = on === this.#intactBackend ? [] : [{ do: 'drop', ...place, force: one.often }];
    const rare: readonly BackendTask[] = [
      { do: 'create', ...place },
      this.#hasShadow ? { do: 'alter', on } : { do: 'abort', on, load },
    ];
    const tasks = [...usual, ...usual, ...usual, ...drop, ...drop, ...rare];
    return tasks[one.pick % tasks.length] ?? this.#clone(one);
  }

  #twice({ seldom }: Dice, task: BackendTask): readonly Operation[] {
    return seldom ? [task, task] : [task];
  }

  #held(one: Dice, meanwhile: readonly Dice[]): readonly Operation[] {
    const clone: Clone = { ...this.#clone(one), download: 'held' };
    const missed = this.#load({ ...one, backends: one.backends.slice(1) });
    const between = meanwhile.flatMap((each): readonly Operation[] => {
      if (each.seldom && each.often) return [{ do: 'drop', ...this.#place(one), force: each.shadow }];
      if (each.shadow) return each.often ? this.#load(each) : this.#late.splice(0);
      return [this.#task(aimedAt(each.count === 1 ? clone.from : clone.on, each))];
    });
    return [...missed, clone, ...between, { do: 'resume', on: clone.on, shadow: clone.shadow }];
  }

  /** A replica leaves and comes back, as by balancing. Sometimes it is the source of the others from then on. */
  #replace(one: Dice, other: Dice): readonly Operation[] {
    const [place, clone] = [this.#place(one), this.#clone(one)];
    if (place.on === this.#intactBackend) return [];
    const read: Operation[] = other.seldom ? [{ do: 'read', ...place }] : [];
    if (other.often && clone.from === this.#intactBackend && !place.shadow) this.#intactBackend = place.on;
    return [...this.#late.splice(0), { do: 'drop', ...place, force: one.often }, ...read, clone];
  }

  /** A clone fails for its download, or because its source lags. */
  #retry(one: Dice, other: Dice): readonly Operation[] {
    const [on = 1, third = 1] = one.backends.filter((each) => each !== this.#intactBackend);
    const drop: Operation[] = other.often ? [{ do: 'drop', on, force: true }] : [];
    const cause = one.often ? ({ from: this.#intactBackend, download: 'fails' } as const) : { from: third };
    return [...this.#load({ ...other, count: 0 }), ...drop, { do: 'retry', clone: { do: 'clone', on, ...cause } }];
  }

  #alter({ others }: Dice, other: Dice): readonly Operation[] {
    this.#hasShadow = true;
    const creations = others.map((on): Operation => ({ do: 'create', on, shadow: true }));
    return [...creations, ...this.#load(other), ...others.map((on): Operation => ({ do: 'alter', on }))];
  }

  #race([one, other, third]: Dices): readonly Operation[] {
    const { before, task } = this.#prepared(one, third);
    const on = task.do === 'clone' && other.seldom ? task.from : task.on;
    if (other.count > 1)
      return [
        ...before,
        { do: 'race', gapMs: one.gapMs, between: [task, this.#task(aimedAt(on, { ...other, shadow: one.shadow }))] },
      ];
    const [write, ...ends] = this.#load({ ...other, count: 3 });
    return [
      ...before,
      { do: 'race', gapMs: one.gapMs, between: write?.do === 'write' ? [task, write] : [task] },
      ...ends,
    ];
  }
}

function aimedAt(on: number, drawn: Dice): Dice {
  return { ...drawn, backends: [on, ...drawn.backends.filter((each) => each !== on)] };
}

const dices = fc.tuple(dice, dice, dice);
const MOVES = { minLength: 1, maxLength: 5 };
/** Between two faults of disks there are fewer, since a sequence has more of those than of kills. */
const FEW_MOVES = { minLength: 0, maxLength: 2 };
const FAULTS_PER_SWEEP = 5;
const sweep: Operation = { do: 'sweep' };
const kill = fc.record({
  do: fc.constant('kill' as const),
  on: fc.constantFrom(...backendNumbers),
  at: fc.integer({ min: 10, max: 90 }),
});

/** The kills and sweeps that the sequences of a round share. */
const events = fc.tuple(kill, kill).chain((kills) => fc.shuffledSubarray([...kills, sweep, sweep], { minLength: 4 }));

/** Most come when all tasks have been acknowledged. On a full disk every task has its time to fail. */
function diskFault(by: DiskFault): fc.Arbitrary<Kill> {
  const choices = fc.record({ kill, isLate: fc.nat(3), synced: fc.constantFrom(undefined, undefined, ...diskKinds) });
  return choices.map(({ kill, isLate, synced }) =>
    by === 'power' ? { ...kill, by, synced, at: isLate > 0 ? 100 : kill.at } : { ...kill, by, at: 100 },
  );
}

/** The same with these faults in place of the kills. */
function eventsWith(faults: readonly DiskFault[]): fc.Arbitrary<readonly Operation[]> {
  const some = fc.array(fc.oneof(...faults.map(diskFault)), {
    minLength: FAULTS_PER_SWEEP,
    maxLength: FAULTS_PER_SWEEP,
  });
  return fc.tuple(some, some).map(([first, second]) => [...first, sweep, ...second]);
}

/** @param picks where one is given for an event, all sequences have the same kind of work before it */
function sequenceAround(
  shared: readonly Operation[],
  moves: typeof MOVES,
  picks: readonly (Dices | undefined)[],
): fc.Arbitrary<Sequence> {
  const phase = fc.record({ moves: fc.array(dices, moves), last: dices });
  const drawn = fc.record({
    keys: fc.constantFrom<Sequence['keys']>('duplicate', 'duplicate', 'primary', 'persistent'),
    change: fc.constantFrom(...changeKinds),
    replicas: fc.constantFrom(2, 3),
    hasRaces: oneIn(4),
    phases: fc.array(phase, { minLength: shared.length + 1, maxLength: shared.length + 1 }),
  });
  return drawn.map(({ replicas, hasRaces, phases, ...table }) => {
    const writer = new Writer();
    const operations = backendNumbers.slice(0, replicas).map((on): Operation => ({ do: 'create', on }));
    for (const [nth, { moves, last }] of phases.entries()) {
      operations.push(...moves.flatMap((each) => writer.move(each, hasRaces === true)));
      const event = shared[nth];
      if (event?.do === 'kill')
        operations.push(...(event.by ? writer.strike(event, alike(last, picks[nth])) : writer.kill(event, last)));
      else if (event !== undefined) operations.push(...writer.repair(last, [event]));
    }
    return { ...table, operations };
  });
}

/** A load of any tablet syncs the disk, so a missing sync shows best if no sequence has other work. */
function alike([one, other, third]: Dices, [first, , last]: Dices = [one, other, third]): Dices {
  return [
    { ...one, pick: first.pick, seldom: first.seldom, backends: first.backends },
    other,
    { ...third, pick: last.pick },
  ];
}

/** So many sequences with the same kills and sweeps, which can therefore run side by side. */
export function rounds(size: number, faults: readonly DiskFault[] = []): fc.Arbitrary<readonly Sequence[]> {
  const around = (...given: Parameters<typeof sequenceAround>) =>
    fc.array(sequenceAround(...given), { minLength: size, maxLength: size });
  if (faults.length === 0) return events.chain((shared) => around(shared, MOVES, []));
  const picks = fc.array(fc.option(dices, { nil: undefined, freq: 2 }), { minLength: 2 * FAULTS_PER_SWEEP + 1 });
  return fc.tuple(eventsWith(faults), picks).chain(([shared, each]) => around(shared, FEW_MOVES, each));
}
