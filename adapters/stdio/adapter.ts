import { isMainThread } from 'node:worker_threads';
import type { Profile } from '../../model/profile.ts';
import type { Topology } from '../../model/scenario.ts';
import type { AsyncAdapter, AsyncSession } from '../adapter.ts';
import { usableCores } from '../cores.ts';
import { withSleep } from '../sleeping.ts';
import { capabilitiesOf } from './capabilities.ts';
import { createChecks } from './checks.ts';
import { Conversation } from './conversation.ts';
import { declared } from './declared.ts';
import { startProgram } from './program.ts';
import { type Connection, ProgramSession } from './session.ts';
import { PROTOCOL_VERSION } from './wireTypes.ts';

/** How {@link connectProgram} treats a program. */
export interface ProgramOptions {
  /** What the program promises. */
  readonly profile: Profile;
  /** How it is called in reports, beside the name that it gives itself. */
  readonly target: string;
  /** Its environment; that of this process when absent. */
  readonly env?: NodeJS.ProcessEnv;
  /** How long any one answer may take; 10 s when not given. */
  readonly timeoutMs?: number;
}

const defaultTimeoutMs = 10_000;

/**
 * Starts a program that answers requests on its standard input with one line of JSON each on its standard output, as
 * `stdio-request.schema.json` and `stdio-answer.schema.json` describe them.
 *
 * @param argv the program and its arguments; there is no shell.
 * @throws TargetError when it cannot be started or does not answer as it must.
 */
export async function connectProgram(argv: readonly string[], options: ProgramOptions): Promise<AsyncAdapter> {
  const { target, profile, timeoutMs = defaultTimeoutMs } = options;
  const checks = createChecks();
  // Copies in other threads come from `--jobs`, which keeps the cores busy.
  const program = startProgram(argv, options.env ?? process.env, isMainThread && usableCores() > 1);
  const conversation = new Conversation(program, checks);
  const hello = { ask: 'hello', protocol: PROTOCOL_VERSION, profile: profile.name };
  const { name, capabilities, config, takesSkew } = await conversation.ask('hello', hello, timeoutMs);
  const able = capabilitiesOf(capabilities);
  const connection = { program, conversation, timeoutMs, able, confirmed: new Set<string>() };
  return withSleep<AsyncAdapter>({
    mode: 'async',
    target: `${target} (${name})`,
    profile: profile.name,
    capabilities: able,
    isSteered: true,
    ...(takesSkew === true && { takesSkew }),
    ...(config === undefined ? {} : { inForce: declared(program, profile, config) }),
    open: (topology) => openSession(connection, topology),
    law: async ({ law, args }) => {
      const { answer } = await conversation.ask('decided', { ask: 'law', law, args }, timeoutMs);
      return answer ?? undefined;
    },
    close: () => program.close(),
  });
}

async function openSession(connection: Connection, topology: Topology): Promise<AsyncSession> {
  const session = new ProgramSession(connection, topology);
  await session.open();
  return session;
}
