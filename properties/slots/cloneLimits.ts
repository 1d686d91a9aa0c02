import * as fc from 'fast-check';
import { convention, type Property, stated } from '../questions/index.ts';

const described = { level: 'should', suite: 'balancing', needs: ['laws'] } as const;

const sizes = fc.oneof(
  fc.integer({ min: 0, max: 40 }).map((gibibytes) => gibibytes * 1_073_741_824),
  fc.constantFrom(0, 1, 1_048_576, 943_718_400, 943_718_399, 5_242_880_000),
);

/** A clone gets a second for every 5 MiB, within limits of which the upper one wins (scheduler.md#clone-timeout). */
function expectedTimeoutMs(bytes: number, minMs: number, maxMs: number): number {
  return Math.min(Math.max(Math.floor(bytes / 1_048_576 / 5) * 1000, minMs), maxMs);
}

function isSensible(slots: number): boolean {
  return slots >= 2 && slots <= 64;
}

/** How long a clone may take and how many may run, as the target decides it (R28, R30; scheduler.md, clones.md#slots). */
export const cloneLimitLaws: readonly Property[] = [
  {
    ...described,
    form: 'law',
    id: 'SC-10',
    title: 'the timeout of a clone grows with its size, between a minimum and a maximum',
    clauses: ['R28'],
    basis: convention('TabletSchedCtx', 'a clone gets a second for every 5 MiB, within two limits'),
    questions: ({ cloneTimeoutMinMs, cloneTimeoutMaxMs }) =>
      fc
        .tuple(sizes, fc.constantFrom(0, cloneTimeoutMinMs, cloneTimeoutMaxMs + 60_000))
        .map(([bytes, minMs]) => [{ law: 'timeoutMs' as const, args: [bytes, minMs, cloneTimeoutMaxMs] }]),
    judge: (calls, [answer]) => {
      const [bytes = 0, minMs = 0, maxMs = 0] = (calls[0]?.args ?? []).map(Number);
      const expected = expectedTimeoutMs(bytes, minMs, maxMs);
      // The documents leave open whether a part of a second counts.
      return typeof answer === 'number' && Math.abs(answer - expected) <= 1000
        ? undefined
        : `a clone of ${bytes} bytes gets ${answer} ms instead of ${expected} ms, between ${minMs} and ${maxMs}`;
    },
  },
  {
    ...described,
    form: 'law',
    id: 'SL-10',
    title: 'no value of the setting for slots stops all clones, and a value within the allowed range is used as it is',
    clauses: ['R30'],
    basis: convention('TabletScheduler', 'a number of slots that makes no sense is brought within limits'),
    basisOfKinds: {
      'number not taken': stated('Resource control', 'tablet_sched_slot_num_per_path gives the number of slots', 'R30'),
    },
    questions: () =>
      fc
        .oneof(fc.integer({ min: 2, max: 64 }), fc.integer({ min: -1_000, max: 1_000 }), fc.constantFrom(0, -1, 1, 2))
        .map((configured) => [{ law: 'clampSlots' as const, args: [configured] }]),
    judge: (calls, [answer]) => {
      const configured = Number(calls[0]?.args[0]);
      const isRight = typeof answer === 'number' && answer >= 1 && (!isSensible(configured) || answer === configured);
      return isRight ? undefined : `with ${configured} slots configured, ${answer} hold`;
    },
    essence: {
      kind: 'number not taken',
      judge: ([call], [answer]) => {
        const configured = Number(call?.args[0]);
        return isSensible(configured) && answer !== configured
          ? `with ${configured} slots configured, ${answer} hold`
          : undefined;
      },
    },
  },
];
