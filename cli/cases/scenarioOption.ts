import type { Command } from 'commander';
import { UsageError } from '../errors.ts';
import { caseTargetFor } from './targets.ts';

/** Adds `--scenario`, for the kinds of target that list it in their `options`. It must follow `--config`, which may name the target. */
export function withScenario(command: Command): Command {
  const text =
    'on system:, run only the fixed scenario with this id, or those whose titles contain this text; repeatable, and see --list';
  const collect = (name: string, earlier: readonly string[] = []): readonly string[] => [...earlier, name];
  return command.option('--scenario <text>', text, collect).hook('preAction', async () => {
    if (command.getOptionValue('scenario') === undefined) return;
    const loaded = await caseTargetFor(command.getOptionValue('target') ?? '')?.load();
    if (!loaded?.kind.options?.includes('scenario'))
      throw new UsageError('leave out --scenario: it has no effect on this target');
  });
}
