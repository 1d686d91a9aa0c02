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

/** Adds `--nemesis`, for the kinds of target that list it in their `options`, and those with faults of disks. It must follow `--config`, which may name the target. */
export function withNemesis(command: Command): Command {
  const text = 'the faults to inject beside crashes and freezes, such as power,disk-full, or all or none';
  return command.option('--nemesis <faults>', text, nemesisValue).hook('preAction', async () => {
    if (command.getOptionValueSource('nemesis') !== 'cli') return;
    const target: string = command.getOptionValue('target') ?? '';
    if (command.name() === 'certify' && /^(?:cluster|frontend):/.test(target)) return;
    const loaded = await caseTargetFor(target)?.load();
    if (!loaded?.kind.options?.includes('nemesis'))
      throw new UsageError('leave out --nemesis: it has no effect on this target');
  });
}
