import { Command } from 'commander';
import { configFileOf, ofItsTarget, settingsIn, withConfigOptions } from './configFile.ts';

const aboutTheTarget = new Set(['target', 'profile', ...ofItsTarget]);

/**
 * Lets a command other than `certify` find its target in the configuration file, so that the reference does not answer in its place.
 * Where the command line names a target, only a file that is asked for is read.
 */
export function withConfiguredTarget(command: Command): Command {
  const isGiven = (name: string): boolean => command.getOptionValueSource(name) === 'cli';
  return withConfigOptions(command).hook('preAction', async () => {
    const path = isGiven('target') && !isGiven('config') ? undefined : configFileOf(command);
    if (path === undefined) return;
    const settings = await settingsIn(path, await optionsOfCertify(), isGiven('target'));
    if (!isGiven('customProperties'))
      command.setOptionValueWithSource('customProperties', settings.get('customProperties'), 'config');
    if (!settings.has('target') || (isGiven('target') && settings.get('target') !== command.getOptionValue('target')))
      return;
    for (const [name, value] of settings) {
      if (aboutTheTarget.has(name) && !isGiven(name)) command.setOptionValueWithSource(name, value, 'config');
    }
  });
}

/** The file is written for `certify`, whose options say which keys it may have. */
async function optionsOfCertify(): Promise<Command> {
  return (await import('../commands/certify.ts')).withCertifyOptions(new Command());
}
