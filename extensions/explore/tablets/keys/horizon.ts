import { referenceRules } from '../../../../model/replication/rules.ts';
import type { Config, State } from '../../../../model/replication/state.ts';
import { step } from '../../../../model/replication/step.ts';
import { commandsIn, type Scope } from '../../breadthFirst/scope.ts';

/** How far the times of a scope matter. */
export interface Horizon {
  /** After this long all daemons are in step again. */
  readonly roundMs: number;
  /** The largest values that the scope can configure. Ages beyond them make no difference. */
  readonly longest: Pick<Config, 'backendDownToleranceMs' | 'repairDelayMs' | 'statisticsIntervalMs'>;
}

/** The horizon of a scope that begins with this state. */
export function horizonOf(scope: Scope, first: State): Horizon {
  const configs = configsOf(scope, first);
  const most = (item: keyof Horizon['longest']): number => Math.max(...configs.map((config) => config[item]));
  return {
    roundMs: configs.flatMap((config) => periodsOf(scope, config)).reduce(commonMultiple),
    longest: {
      backendDownToleranceMs: most('backendDownToleranceMs'),
      repairDelayMs: most('repairDelayMs'),
      statisticsIntervalMs: most('statisticsIntervalMs'),
    },
  };
}

/** The first configuration, and what each setting of the scope makes of it. */
function configsOf(scope: Scope, first: State): readonly Config[] {
  const settings = commandsIn(scope).filter((command) => command.do === 'setConfig');
  return [first.config, ...settings.map((command) => step(referenceRules, first, command, () => 0).state.config)];
}

function periodsOf(scope: Scope, config: Config): readonly number[] {
  const periods = [config.heartbeatIntervalMs, config.checkerIntervalMs, config.schedulerIntervalMs];
  // Statistics are renewed by their age. Only the dismissal of emptied backends goes by multiples of their interval.
  if (commandsIn(scope).some((command) => command.do === 'decommissionBackend'))
    periods.push(config.statisticsIntervalMs);
  return periods.filter((ms) => ms > 0);
}

function commonMultiple(left: number, right: number): number {
  let multiple = left;
  while (multiple % right !== 0) multiple += left;
  return multiple;
}
