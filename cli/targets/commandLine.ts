import { wordsOf } from '../../adapters/stdio/words.ts';
import { UsageError } from '../errors.ts';

/**
 * The program and the arguments that a text names, quoted as for a shell. There is no shell that could do more with it.
 *
 * @throws UsageError when there is no program, or something that only a shell understands.
 */
export function argvOf(text: string): readonly string[] {
  const argv = wordsOf(text).map((word) => {
    if (typeof word === 'string') return word;
    // Without a shell nobody looks for files, so a pattern is a text like any other.
    if ('op' in word && word.op === 'glob') return word.pattern;
    throw new UsageError(
      `the program is started without a shell, which '${shown(word)}' needs: put it in quotes, ` +
        `or start a shell yourself: stdio:sh -c '...'`,
    );
  });
  if (argv.length === 0) throw new UsageError('stdio: must be followed by a command, for example stdio:./scheduler');
  return argv;
}

function shown(word: { readonly op: string } | { readonly comment: string } | { readonly variable: string }): string {
  if ('variable' in word) return `$${word.variable}`;
  return 'op' in word ? word.op : '#';
}
