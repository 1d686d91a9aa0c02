import { UsageError } from '../usageError.ts';
import { lexLocal } from './words.ts';

/**
 * The program and the arguments that a text names, quoted as for a shell. There is no shell that could do more with it.
 *
 * @throws UsageError when there is no program, or something that only a shell understands.
 */
export function argvOf(text: string): readonly string[] {
  const tokens = lexLocal(text).tokens.filter((token) => token.kind === 'word' || token.text !== '\n');
  const argv = tokens.map(({ kind, text: word, expansions }) => {
    if (kind === 'word' && expansions.length === 0) return word;
    const shown = kind === 'comment' ? '#' : (expansions[0] ?? word);
    throw new UsageError(
      `the program is started without a shell, which '${shown}' needs: put it in quotes, ` +
        `or start a shell yourself: stdio:sh -c '...'`,
    );
  });
  if (argv.length === 0) throw new UsageError('stdio: must be followed by a command, for example stdio:./scheduler');
  return argv;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** What the kit was told of other targets is none of the program's business. */
export function withoutOurs(env: Environment): Environment {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith('TABLETPROOF_')));
}
