import { refusalOf } from '../../../adapters/starrocks/live/refusals.ts';
import type { Command } from '../../../model/scenario.ts';
import { statementRefusal } from '../stepping/statements.ts';

/** A stepped frontend holds only the data of one scenario, so that may also set the items that guard data. */
export function steppedRefusalOf(command: Command): string | undefined {
  if (command.do === 'statement') return statementRefusal(command);
  return command.do === 'setConfig' ? undefined : refusalOf(command);
}
