/** A driver has the real `process`. It must neither end that, nor signal a real process that has the id of a simulated one. */
import { TargetError } from '../../contract/errors.ts';
import { intercept } from '../intercept.ts';
import { programWithId, signalNamed } from './program.ts';
import { isConfined } from './refusals.ts';

export function interceptDriverProcess(): void {
  for (const name of ['exit', 'abort'])
    intercept(process, name, (caller, args, real, self) => {
      if (!isConfined(caller)) return real.apply(self, args);
      const error = new TargetError('unable', `the driver called process.${name}(${args.join()})`);
      // Shutdown code often catches all errors.
      caller.world.fail(error);
      throw error;
    });
  intercept(process, 'kill', (caller, args, real, self) => {
    if (!isConfined(caller)) return real.apply(self, args);
    const [pid, signal = 'SIGTERM'] = args;
    const target = programWithId(caller.world, Number(pid));
    if (signal !== 0) target.signal(signalNamed(typeof signal === 'number' ? signal : String(signal)));
    return true;
  });
}
