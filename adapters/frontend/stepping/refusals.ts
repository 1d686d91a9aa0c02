import type { Command } from '../../../model/scenario.ts';
import { refusalOf } from '../../starrocks/live/refusals.ts';

/** A stepped frontend holds only the data of one scenario, so that may also set the items that guard data. */
export function steppedRefusalOf(command: Command): string | undefined {
  return command.do === 'setConfig' ? undefined : refusalOf(command);
}
