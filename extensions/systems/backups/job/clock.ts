/**
 * Keeps the simulated clock of a backup job. The kit runs the job many times within seconds, and moves this clock by
 * days in between, so that the job dates and expires its backups as if it ran each night.
 */

export const DAY_MS = 86_400_000;

/** Moves `date`, $NOW and the times of objects. A program that asks the operating system still gets the real time. */
export class JobClock {
  /** How many days have passed. They are counted even if the clock is not moved. */
  day = 0;
  offsetMs = 0;
  /** The last time that so many days passed that every backup was due to expire. */
  #gap = { atMs: 0, offsetMs: 0 };
  /** The year ends within the first nights, which shows dates that are sorted wrongly. */
  readonly #firstMs = Date.UTC(new Date().getUTCFullYear() + 1, 11, 24, 2);

  /** @param horizonDays the age after which no backup has to stay; 0 if backups do not expire by age. */
  constructor(
    readonly isMoved: boolean,
    readonly horizonDays: number,
  ) {
    this.advance(0);
  }

  /** The first day, counted from 1970. */
  get firstDay(): number {
    return Math.floor(this.#firstMs / DAY_MS);
  }

  get nowMs(): number {
    return Date.now() + this.offsetMs;
  }

  /** Each night begins a few seconds later than the last, so that the time of day differs too. */
  advance(days: number): void {
    this.day += days;
    if (!this.isMoved) return;
    this.offsetMs = 1000 * Math.round((this.#firstMs + this.day * (DAY_MS + 5000) - Date.now()) / 1000);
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

/** Whether a name has today's real date or the real time in whole seconds, so that two runs in one second would share it. */
export function hasRealTime(name: string, nowMs = Date.now()): boolean {
  const today = new Date(nowMs).toISOString().slice(2, 10).replaceAll('-', '\\D?');
  const seconds = name.match(/(?<!\d)\d{10}(?!\d)/g) ?? [];
  return new RegExp(today).test(name) || seconds.some((each) => Math.abs(1000 * Number(each) - nowMs) < DAY_MS);
}
