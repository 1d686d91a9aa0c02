import type { Command } from 'commander';
import { UsageError } from '../errors.ts';
import { caseTargetFor } from './targets.ts';

/** Only a target knows its faults, so it checks the names. */
function nemesisValue(text: string, earlier: readonly string[] = []): readonly string[] {
  const names = [...new Set([...earlier, ...text.split(',').map((name) => name.trim())])];
  if (names.includes('') || (names.includes('none') && names.length > 1))
    throw new UsageError(`--nemesis is '${names.join()}', but must be all, none, or faults such as partition,power`);
  return names;
}

/** Adds `--nemesis`, for the kinds of target that list it in their `options`. It must follow `--config`, which may name the target. */
export function withNemesis(command: Command): Command {
  const text = 'further faults for system:, such as partition,power, or all or none; doctor lists them';
  return command.option('--nemesis <faults>', text, nemesisValue).hook('preAction', async () => {
    if (command.getOptionValueSource('nemesis') !== 'cli') return;
    const loaded = await caseTargetFor(command.getOptionValue('target') ?? '')?.load();
    if (!loaded?.kind.options?.includes('nemesis'))
      throw new UsageError('leave out --nemesis: it has no effect on this target');
  });
}
