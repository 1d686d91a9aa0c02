import type { Adapter, AsyncSession, Code, Hits } from '../../adapters/adapter.ts';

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

const known = new WeakMap<Code, readonly number[]>();

/** The probes of all branches. */
export function branchesOf(code: Code): readonly number[] {
  const probes = known.get(code) ?? code.methods.flatMap(({ lines }) => lines.flatMap(({ branches }) => branches));
  known.set(code, probes);
  return probes;
}
