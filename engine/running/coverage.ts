import type { Adapter, AsyncSession, Code, Hits, Trail, TrailReader } from '../../adapters/adapter.ts';
import { memoized } from '../../model/util/memo.ts';

/** The same target, which tells what each scenario has hit if it has probes. */
export function probed(adapter: Adapter, onHits: (hits: Hits, code: Code) => void): Adapter {
  const { stepping } = adapter;
  if (adapter.mode === 'sync' || stepping?.code === undefined) return adapter;
  const telling = (session: AsyncSession): AsyncSession => ({
    ...session,
    apply: (command, choices) => session.apply(command, choices),
    observe: () => session.observe(),
    close: () => session.close(),
    confirm: async (findings) => {
      const hits = await session.hits?.();
      const code = hits && (await stepping.code?.());
      await session.confirm?.(findings);
      if (hits !== undefined && code !== undefined) onHits(hits, code);
    },
  });
  return { ...adapter, open: async (...wish) => telling(await adapter.open(...wish)) };
}

/** Which work of a run is recorded. */
export interface Survey {
  readonly methods: readonly string[];
  /** The index of the first command that counts; 0 when absent. */
  readonly from?: number;
  readonly keepsRepeats?: boolean;
}

/** The same target, which tells where that work could be held if it can be. */
export function surveyed(
  adapter: Adapter,
  survey: Survey | undefined,
  onTrails: (trails: readonly Trail[]) => void,
): Adapter {
  if (adapter.mode === 'sync' || survey === undefined || survey.methods.length === 0) return adapter;
  const telling = (session: AsyncSession): AsyncSession => {
    let read: TrailReader | undefined;
    let applied = 0;
    return {
      ...session,
      apply: async (command, choices) => {
        if (applied === (survey.from ?? 0)) read = await session.recordTrails?.(survey.methods);
        applied += 1;
        return session.apply(command, choices);
      },
      observe: () => session.observe(),
      close: () => session.close(),
      confirm: async (findings) => {
        onTrails((await read?.(survey.keepsRepeats)) ?? []);
        await session.confirm?.(findings);
      },
    };
  };
  return { ...adapter, open: async (...wish) => telling(await adapter.open(...wish)) };
}

/** The probes of all branches. */
export const branchesOf = memoized((code: Code): readonly number[] =>
  code.methods.flatMap(({ lines }) => lines.flatMap(({ branches }) => branches)),
);
