import {
  type AsyncAdapter,
  type AsyncSession,
  type Observation,
  TargetError,
  UnrestError,
} from '../../../adapters/adapter.ts';
import type { Broken, RecordingLine } from '../../../fixtures/runs/format.ts';
import { seenSince } from './seen.ts';
import { sendingAs } from './sender.ts';

/** Takes a line of a recording. */
export type Write = (line: RecordingLine) => void;

/**
 * An adapter that does what another one does and writes down what is asked and answered, so that it can be judged again
 * without the target.
 */
export function recordedAdapter(adapter: AsyncAdapter, write: Write): AsyncAdapter {
  let runs = 0;
  const recorded = (system: AsyncAdapter, place: { readonly spare?: number }): AsyncAdapter => ({
    ...system,
    open: async (topology, commands, batch, seed) => {
      runs += 1;
      const run = runs;
      write({ run, topology, ...place });
      const broken = (broke: Broken): void => write({ broke, run });
      const session = await noting(broken, () => system.open(topology, commands, batch, seed));
      // A stepped system has no statements recorded, and tracking the context would slow each of its promises.
      const sending = system.stepping === undefined ? sendingAs(run, session) : session;
      return recordedSession(session, sending, run, write);
    },
  });
  return {
    ...recorded(adapter, {}),
    spares: (adapter.spares ?? []).map((start, nth) => async () => recorded(await start(), { spare: nth + 1 })),
    law: async (call) => {
      const answer = await noting(
        (broke) => write({ ...call, broke }),
        () => adapter.law(call),
      );
      write({ ...call, answer });
      return answer;
    },
  };
}

function recordedSession(
  session: AsyncSession,
  sending: Pick<AsyncSession, 'apply' | 'observe'>,
  run: number,
  write: Write,
): AsyncSession {
  const broken = (broke: Broken): void => write({ broke, run });
  let last: Observation | undefined;
  const inspect = session.inspect?.bind(session);
  return {
    prepare: (command) => noting(broken, async () => session.prepare?.(command)),
    apply: async (command, choices) => {
      const outcome = await noting(broken, () => sending.apply(command, choices));
      write({ command, run, choices, outcome });
      return outcome;
    },
    observe: async () => {
      const now = await noting(broken, () => sending.observe());
      write({ seen: seenSince(last, now), run });
      last = now;
      return now;
    },
    ...(inspect && {
      inspect: async (isLast) => {
        const inspected = await noting(broken, () => inspect(isLast));
        write({ inspected, run });
        return inspected;
      },
    }),
    confirm: (findings) => noting(broken, async () => session.confirm?.(findings)),
    close: () => session.close(),
  };
}

/** Does the work; a conversation that breaks off is noted, and goes on breaking off. */
async function noting<T>(note: (broke: Broken) => void, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const unrest = error instanceof UnrestError ? { isUnrest: true } : {};
    if (error instanceof TargetError) note({ fault: error.fault, message: error.message, ...unrest });
    throw error;
  }
}
