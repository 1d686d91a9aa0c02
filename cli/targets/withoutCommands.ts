import { type Adapter, type AsyncAdapter, TargetError } from '../../adapters/adapter.ts';
import type { Command, CommandKind } from '../../model/scenario.ts';
import type { OpenTarget } from './target.ts';

/** The same target, which cannot do these commands any more: none is drawn, and one from a file is not carried out. */
export function withoutCommands(target: OpenTarget, without: readonly CommandKind[]): OpenTarget {
  return without.length === 0 ? target : { ...target, adapter: limited(target.adapter, without) };
}

function limited(adapter: AsyncAdapter, without: readonly CommandKind[]): AsyncAdapter;
function limited(adapter: Adapter, without: readonly CommandKind[]): Adapter;
function limited(adapter: Adapter, without: readonly CommandKind[]): Adapter {
  const capabilities = new Set([...adapter.capabilities].filter((each) => !without.some((kind) => kind === each)));
  const expectAllowed = ({ do: kind }: Command): void => {
    if (without.includes(kind))
      throw new TargetError('unable', `the scenario holds ${kind}, which --without leaves out`);
  };
  if (adapter.mode === 'sync') {
    return {
      ...adapter,
      capabilities,
      open: (topology) => {
        const session = adapter.open(topology);
        return {
          apply: (command, choices) => {
            expectAllowed(command);
            return session.apply(command, choices);
          },
          observe: () => session.observe(),
        };
      },
    };
  }
  return {
    ...adapter,
    capabilities,
    spares: (adapter.spares ?? []).map((start) => async () => limited(await start(), without)),
    open: async (topology, commands, batch, seed) => {
      const session = await adapter.open(topology, commands, batch, seed);
      return {
        prepare: async (command) => {
          expectAllowed(command);
          await session.prepare?.(command);
        },
        apply: async (command, choices) => {
          expectAllowed(command);
          return session.apply(command, choices);
        },
        observe: () => session.observe(),
        foresee: (scenario) => {
          if (!scenario.commands.some((command) => without.includes(command.do))) session.foresee?.(scenario);
        },
        ...(session.inspect && { inspect: session.inspect.bind(session) }),
        ...(session.details && { details: session.details.bind(session) }),
        ...(session.handOver && { handOver: session.handOver.bind(session) }),
        reschedule: async (schedule) => session.reschedule?.(schedule),
        hits: async () => session.hits?.(),
        ...(session.recordTrails && { recordTrails: session.recordTrails.bind(session) }),
        confirm: async (findings) => session.confirm?.(findings),
        close: () => session.close(),
      };
    },
  };
}
