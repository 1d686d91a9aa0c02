import type { Command } from 'commander';
import { UsageError } from '../errors.ts';
import { caseTargetFor } from './targets.ts';

/** Adds `--simulate`, for the kinds of target that list it in their `options`. It must follow `--config`, which may name the target. */
export function withSimulate(command: Command): Command {
  const text = 'run a driver and its Node.js programs in a deterministic simulation of time, network and disks';
  return command.option('--simulate', text).hook('preAction', async () => {
    if (command.getOptionValueSource('simulate') !== 'cli') return;
    const loaded = await caseTargetFor(command.getOptionValue('target') ?? '')?.load();
    if (!loaded?.kind.options?.includes('simulate'))
      throw new UsageError('leave out --simulate: it needs a driver, as in --target system:driver.ts');
  });
}
