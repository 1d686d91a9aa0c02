/** Everything that tells the time. All of it reads the clock of the caller's node, so no two readings disagree. */
import os from 'node:os';
import { performance } from 'node:perf_hooks';
import { builtinOf, intercept, interceptProperty } from '../intercept.ts';
import { currentProcess, type SimulatedProcess } from '../process.ts';
import type { World } from '../world.ts';

/** A loop that waits for the clock would never end. So a millisecond passes with so many readings within one event. */
const READINGS_OF_A_MS = 1_000;

/** How long a machine has been up when its world begins. Code may take a time of 0 for "never". */
const BOOTED_MS = 1_000_000;

const readings = new WeakMap<World, { event: number; count: number }>();

function clockOf({ world, node }: SimulatedProcess): SimulatedProcess['node']['clock'] {
  const latest = readings.get(world);
  if (latest === undefined) readings.set(world, { event: world.eventsFired, count: 1 });
  else {
    latest.count = latest.event === world.eventsFired ? latest.count + 1 : 1;
    latest.event = world.eventsFired;
    if (latest.count % READINGS_OF_A_MS === 0) world.spend(1);
  }
  return node.clock;
}

const wallMs = (process: SimulatedProcess): number => Math.floor(clockOf(process).wallMs);
const sinceBootMs = (process: SimulatedProcess): number => BOOTED_MS + clockOf(process).monotonicMs;
const sinceStartMs = (process: SimulatedProcess): number => clockOf(process).monotonicMs - process.startedMs;

export function interceptClocks(): void {
  interceptDate();
  interceptTemporal();
  interceptFormats();
  interceptPerformance();
  // A replacement copies the members of its function, so `bigint` comes first.
  intercept(process.hrtime, 'bigint', (caller) => BigInt(Math.round(sinceBootMs(caller) * 1e6)));
  intercept(process, 'hrtime', (caller, [earlier], real) => {
    // This lets Node.js refuse what is not a time.
    if (earlier !== undefined) real(earlier);
    const [seconds = 0, nanoseconds = 0]: number[] = Array.isArray(earlier) ? earlier : [];
    const total = Math.round(sinceBootMs(caller) * 1e6) - (seconds * 1e9 + nanoseconds);
    const whole = Math.floor(total / 1e9);
    return [whole, total - whole * 1e9];
  });
  intercept(process, 'uptime', (caller) => sinceStartMs(caller) / 1000);
  intercept(os, 'uptime', (caller) => sinceBootMs(caller) / 1000);
}

function interceptDate(): void {
  intercept(Date, 'now', wallMs);
  const RealDate = Date;
  function SimulatedDate(...args: unknown[]): unknown {
    const caller = new.target === undefined || args.length === 0 ? currentProcess() : undefined;
    if (new.target === undefined) return caller === undefined ? RealDate() : new RealDate(wallMs(caller)).toString();
    const given = caller === undefined ? args : [wallMs(caller)];
    return Reflect.construct(RealDate, given, new.target === SimulatedDate ? RealDate : new.target);
  }
  Object.defineProperties(SimulatedDate, Object.getOwnPropertyDescriptors(RealDate));
  // Code tells a date by `constructor === Date`, too.
  Reflect.set(RealDate.prototype, 'constructor', SimulatedDate);
  Reflect.set(globalThis, 'Date', SimulatedDate);
}

function interceptTemporal(): void {
  // Some builds of Node.js come without it.
  if (typeof Temporal === 'undefined') return;
  const instant = (caller: SimulatedProcess) => Temporal.Instant.fromEpochMilliseconds(wallMs(caller));
  intercept(Temporal.Now, 'instant', instant);
  const realZoned = builtinOf(Temporal.Now, 'zonedDateTimeISO');
  const conversions: Record<string, (time: Temporal.ZonedDateTime) => unknown> = {
    zonedDateTimeISO: (time) => time,
    plainDateTimeISO: (time) => time.toPlainDateTime(),
    plainDateISO: (time) => time.toPlainDate(),
    plainTimeISO: (time) => time.toPlainTime(),
  };
  for (const [name, convert] of Object.entries(conversions))
    intercept(Temporal.Now, name, (caller, [zone]) =>
      convert(instant(caller).toZonedDateTimeISO(Reflect.get(Object(realZoned(zone)), 'timeZoneId'))),
    );
}

/** Without a date, a format shows the present. */
function interceptFormats(): void {
  const { prototype } = Intl.DateTimeFormat;
  intercept(prototype, 'formatToParts', (caller, [date = wallMs(caller)], real, self) => real.call(self, date));
  interceptProperty(prototype, 'format', (_, real) => {
    const format = builtinOf({ format: real() }, 'format');
    return (date: unknown = Date.now()) => format(date);
  });
}

function interceptPerformance(): void {
  const prototype: object = Object.getPrototypeOf(performance);
  intercept(prototype, 'now', sinceStartMs);
  interceptProperty(prototype, 'timeOrigin', ({ startedWallMs }) => startedWallMs);
  intercept(prototype, 'mark', (caller, [name, options], real, self) =>
    real.call(self, name, { startTime: sinceStartMs(caller), ...Object(options) }),
  );
  intercept(prototype, 'measure', (caller, [name, start, end], real, self) => {
    const options = typeof start === 'object' && start !== null ? start : { start, end };
    const given: { start?: unknown; end?: unknown; duration?: unknown } = options;
    const hasEnd = given.end !== undefined || given.duration !== undefined;
    return real.call(self, name, hasEnd ? options : { ...options, end: sinceStartMs(caller) });
  });
  // Simulated code takes no time, so its event loop is always idle.
  intercept(prototype, 'eventLoopUtilization', (caller, [later, earlier]) => {
    const idleOf = (reading: unknown): number => Number(Reflect.get(Object(reading), 'idle') ?? 0);
    const idle = earlier === undefined ? sinceStartMs(caller) - idleOf(later) : idleOf(later) - idleOf(earlier);
    return { idle, active: 0, utilization: 0 };
  });
}
