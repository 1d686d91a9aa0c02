import { type AsyncSession, TargetError } from '../../adapter.ts';

/** The sessions of a run, which may have to end in the middle of a scenario: what they have switched on must not stay so. */
export interface OpenSessions {
  /** The same session, known here until it is closed. */
  follow(session: AsyncSession): AsyncSession;
  /** Refuses all further commands, and closes the sessions that are open. */
  end(): Promise<void>;
}

export function newOpenSessions(): OpenSessions {
  /** With the change that is under way in each. */
  const open = new Map<AsyncSession, Promise<unknown>>();
  let isOver = false;
  return {
    follow: (session) => {
      open.set(session, Promise.resolve());
      return {
        prepare: async (command) => session.prepare?.(command),
        apply: async (command, choices) => {
          if (isOver) throw new TargetError('unable', 'the run is over');
          const outcome = session.apply(command, choices);
          // Whoever only lets time pass need not be waited for.
          if (command.do !== 'advance')
            open.set(
              session,
              outcome.catch(() => undefined),
            );
          return outcome;
        },
        observe: () => session.observe(),
        confirm: async (findings) => session.confirm?.(findings),
        close: async () => {
          if (open.delete(session)) await session.close();
        },
      };
    },
    end: async () => {
      isOver = true;
      for (const [session, change] of open) {
        open.delete(session);
        await change;
        await session.close();
      }
    },
  };
}
