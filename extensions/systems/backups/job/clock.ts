/**
 * Keeps the simulated clock of a backup job. The kit runs the job many times within seconds, and moves this clock by
 * days in between, so that the job dates and expires its backups as if it ran each night.
 */

import { type RunTimes, startOfRun, type Zone } from '../times.ts';

export const DAY_MS = 86_400_000;

/** Moves `date`, $NOW and the times of objects. A program that asks the operating system needs libfaketime to follow. */
export class JobClock {
  readonly isMoved: boolean;
  readonly horizonDays: number;
  readonly library: string | undefined;
  /** How many days have passed. They are counted even if the clock is not moved. */
  day = 0;
  offsetMs = 0;
  /** What the job finds in $TZ. */
  zone: Zone | 'UTC' = 'UTC';
  /** How much older the latest `advance` has made all that was written before it, beyond the real time that has passed. */
  agedMs = 0;
  #startMs = 0;
  /** The times of day of the next runs, if they vary. */
  #times: readonly string[] = [];
  #hasOwnZone = false;
  /** The last time that so many days passed that every backup was due to expire. */
  #gap = { atMs: 0, offsetMs: 0 };
  /** The year ends within the first nights, which shows dates that are sorted wrongly. */
  readonly #firstMs = Date.UTC(new Date().getUTCFullYear() + 1, 11, 24, 2);

  /**
   * @param horizonDays the age after which no backup has to stay; 0 if backups do not expire by age.
   * @param library the path of libfaketime, if the job runs under it.
   */
  constructor(isMoved: boolean, horizonDays: number, library?: string) {
    this.isMoved = isMoved;
    this.horizonDays = horizonDays;
    this.library = library;
    this.advance(0);
  }

  /** The first day, counted from 1970. */
  get firstDay(): number {
    return Math.floor(this.#firstMs / DAY_MS);
  }

  get nowMs(): number {
    return Date.now() + this.offsetMs;
  }

  /**
   * The words that go before a command, so that its programs see this clock. Whether libfaketime changes the times of
   * files depends on its release and on the C library, so it must leave them alone, and the kit sets them itself.
   */
  get words(): readonly string[] {
    if (this.library === undefined) return [];
    const variables = [
      `LD_PRELOAD=${this.library}`,
      `FAKETIME=+${this.offsetMs / 1000}`,
      'NO_FAKE_STAT=1',
      'FAKE_UTIME=0',
    ];
    // The first program under the library gets a further variable from it, which would hide all others from it in bash.
    return ['env', ...variables, 'env'];
  }

  /** The local time at which the latest run has begun, if those times vary. */
  get beganAt(): string | undefined {
    if (this.#times.length === 0) return undefined;
    const local = Temporal.Instant.fromEpochMilliseconds(this.#startMs).toZonedDateTimeISO(this.zone);
    return `${local.toPlainDate()} ${local.toPlainTime()} ${this.zone}`;
  }

  /** A machine does not move between zones, so the first one stays. */
  setTimes({ times, zone }: RunTimes, hasOwnZone: boolean): void {
    this.#times = times;
    this.#hasOwnZone = hasOwnZone;
    if (zone !== undefined && this.zone === 'UTC' && !hasOwnZone) this.zone = zone;
  }

  /**
   * Each run gets a date of its own, since that is the version by which the checks tell backups apart. Until `setTimes`,
   * each night begins a few seconds later than the last, as stored fixtures expect.
   */
  advance(days: number): void {
    this.day += days;
    this.agedMs = days * DAY_MS + 1000;
    if (!this.isMoved) return;
    const [time, ...later] = this.#times;
    const before = this.offsetMs;
    this.#startMs =
      time === undefined
        ? this.#firstMs + this.day * (DAY_MS + 5000)
        : startOfRun(this.firstDay + this.day, time, this.#hasOwnZone ? 'unknown' : this.zone, this.#startMs);
    // A run at midnight must not begin a moment before it.
    this.offsetMs = 1000 * Math.ceil((this.#startMs - Date.now()) / 1000);
    if (time !== undefined) {
      this.#times = [...later, time];
      this.agedMs = this.offsetMs - before;
    }
    if (days > Math.max(1, this.horizonDays)) this.#gap = { atMs: this.nowMs, offsetMs: this.offsetMs };
  }

  /** Gives a run that starts beside another a time of its own. */
  tick(): void {
    if (this.isMoved) this.offsetMs += 2000;
  }

  /** The time that the store tells for an object. One from before a gap has its age even by the real clock. */
  shown(writtenMs: number): Date {
    return new Date(writtenMs < this.#gap.atMs ? writtenMs - this.#gap.offsetMs : writtenMs);
  }
}

/** Whether a name has the date of some time in one of the usual orders, or about that time in seconds or milliseconds. */
export function hasDateOf(name: string, timeMs: number): boolean {
  const [year = '', month, day] = new Date(timeMs).toISOString().slice(2, 10).split('-');
  const lastYear = `(20)?${year}`;
  const orders = [
    [year, month, day],
    [day, month, lastYear],
    [month, day, lastYear],
  ];
  const seconds = name.match(/(?<!\d)\d{10}(?=(\d{3})?(?!\d))/g) ?? [];
  return (
    orders.some((parts) => new RegExp(parts.join('\\D?')).test(name)) ||
    seconds.some((each) => Math.abs(1000 * Number(each) - timeMs) < DAY_MS)
  );
}

/** Whether a name has today's real date or the real time, so that two runs in one second might share it. */
export function hasRealTime(name: string, nowMs = Date.now()): boolean {
  return hasDateOf(name, nowMs);
}
