import { availableParallelism } from 'node:os';
import { isMainThread } from 'node:worker_threads';
import type { Profile } from '../../model/profile.ts';
import type { Topology } from '../../model/scenario.ts';
import { type AsyncAdapter, type AsyncSession, Breakdown, TargetError } from '../adapter.ts';
import { withSleep } from '../sleeping.ts';
import { capabilitiesOf } from './capabilities.ts';
import { createChecks } from './checks.ts';
import { Conversation } from './conversation.ts';
import { declared } from './declared.ts';
import { Group, isBareGroup } from './group.ts';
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
  const start = async () => {
    // Copies in other threads come from `--jobs`, which keeps the cores busy.
    const program = startProgram(argv, options.env ?? process.env, isMainThread && availableParallelism() > 1);
    const conversation = new Conversation(program, checks);
    const request = { ask: 'hello', protocol: PROTOCOL_VERSION, profile: profile.name };
    return { program, conversation, hello: await conversation.ask('hello', request, timeoutMs).catch(unreachable) };
  };
  let current = await start();
  const { name, capabilities, takesSkew } = current.hello;
  const inForce = declared(current.program, profile, current.hello);
  const groupOf = isBareGroup(inForce, capabilities) ? (topology: Topology) => new Group(inForce, topology) : undefined;
  const able = capabilitiesOf(groupOf === undefined ? capabilities : [...capabilities, 'createTable']);
  const shared = { timeoutMs, able, confirmed: new Set<string>(), groupOf };
  let endMs = Number.POSITIVE_INFINITY;
  // Its death is a finding, and shrinking that needs it again.
  const living = async (): Promise<Connection> => {
    if (current.program.hasDied) {
      current = await start();
      current.program.endBy(endMs);
    }
    return { ...current, ...shared };
  };
  return withSleep<AsyncAdapter>({
    mode: 'async',
    target: `${target} (${name})`,
    profile: profile.name,
    capabilities: able,
    isSteered: true,
    followsTiming: false,
    ...(takesSkew === true && { takesSkew }),
    ...(groupOf !== undefined && { isBareGroup: true }),
    ...(inForce !== profile && { inForce }),
    open: async (topology) => openSession(await living(), topology),
    law: async ({ law, args }) => {
      const { conversation } = await living();
      const { answer } = await conversation.ask('decided', { ask: 'law', law, args }, timeoutMs);
      return answer ?? undefined;
    },
    endBy: (ms) => {
      // In real time a sound program takes seconds over a fault.
      if (able.has('virtualTime')) endMs = ms;
      current.program.endBy(endMs);
    },
    close: () => current.program.close(),
  });
}

/** A program that dies before it has said hello has not been reached. */
function unreachable(error: unknown): never {
  throw error instanceof Breakdown ? new TargetError('disconnected', error.message) : error;
}

async function openSession(connection: Connection, topology: Topology): Promise<AsyncSession> {
  const session = new ProgramSession(connection, topology);
  await session.open();
  return session;
}
