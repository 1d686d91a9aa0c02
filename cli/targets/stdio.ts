import { type AsyncAdapter, TargetError } from '../../adapters/adapter.ts';
import { argvOf, withoutOurs } from '../../adapters/stdio/commandLine.ts';
import type { Profile } from '../../model/profile.ts';
import { redactor, secretsIn } from '../../reports/redactor.ts';
import type { Redact } from '../../reports/text.ts';
import type { Io } from '../context.ts';
import { integerValue } from '../values.ts';
import type { OpenTarget, TargetKind } from './target.ts';

/** How long any one answer of a program may take, in milliseconds. */
export const TIMEOUT_VARIABLE = 'TABLETPROOF_STDIO_TIMEOUT_MS';
const DEFAULT_TIMEOUT_MS = 10_000;
const MOST_TIMEOUT_MS = 86_400_000;

/** A program in any language that answers JSON lines. */
export const stdioTargets: TargetKind = {
  scheme: 'stdio',
  forms: ['stdio:COMMAND'],
  parse: (name, env) => {
    const argv = argvOf(name.slice('stdio:'.length));
    const limit = env[TIMEOUT_VARIABLE];
    const timeoutMs =
      limit === undefined ? DEFAULT_TIMEOUT_MS : integerValue(TIMEOUT_VARIABLE, 1, MOST_TIMEOUT_MS)(limit);
    return {
      name,
      isRepeatable: true,
      copies: 'onRequest',
      open: (profile) => openProgram({ name, argv, env, timeoutMs }, profile),
    };
  },
};

interface Start {
  readonly name: string;
  readonly argv: readonly string[];
  readonly env: Io['env'];
  readonly timeoutMs: number;
}

async function openProgram(start: Start, profile: Profile): Promise<OpenTarget> {
  const redact = redactor(secretsIn(start.env));
  const adapter = await connected(start, profile, redact);
  return { adapter, redact, close: () => adapter.close() };
}

async function connected(
  { name: target, argv, env, timeoutMs }: Start,
  profile: Profile,
  redact: Redact,
): Promise<AsyncAdapter> {
  const { connectProgram } = await import('../../adapters/stdio/adapter.ts');
  try {
    return await connectProgram(argv, { target, profile, timeoutMs, env: withoutOurs(env) });
  } catch (error) {
    throw error instanceof TargetError ? new TargetError(error.fault, redact(error.message)) : error;
  }
}
