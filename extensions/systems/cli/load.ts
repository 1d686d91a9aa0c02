import { UsageError } from '../../../cli/errors.ts';
import { redactor } from '../../../cli/secrets.ts';
import { argvOf } from '../../../cli/targets/commandLine.ts';
import { loadModule } from '../../../cli/targets/loadModule.ts';
import { secretsIn, withoutOurs } from '../../../cli/targets/stdio.ts';
import { stdioSystem } from '../stdio/open.ts';

/** The function that opens a system, and the file that has it. */
export interface LoadedDriver {
  readonly open: () => unknown;
  readonly source?: string;
}

function loadProgram(command: string): LoadedDriver {
  const options = { env: withoutOurs(process.env), redact: redactor(secretsIn(process.env)) };
  return { open: stdioSystem(argvOf(command), options) };
}

/**
 * Loads what follows `system:`.
 *
 * @throws MissingInputError if there is no such file.
 * @throws UsageError if it exports no such function.
 */
export async function loadDriver(name: string): Promise<LoadedDriver> {
  if (name.startsWith('stdio:')) return loadProgram(name.slice('stdio:'.length));
  const [, source = name, exported = 'default'] = /^(.+)#(\w+)$/.exec(name) ?? [];
  const open: unknown = Reflect.get(await loadModule(source), exported);
  if (typeof open !== 'function')
    throw new UsageError(`the ${exported} export of ${source} must be a function that opens a new system`);
  return { open: () => open(), source };
}
