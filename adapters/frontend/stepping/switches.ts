import { grouped } from '../../../model/util/lists.ts';
import type { ConfigSwitch } from '../../adapter.ts';

/** The switches in the rows of `Switches.java`, by name. */
export function switchesIn(text: string): readonly ConfigSwitch[] {
  const rows = text
    .split('\n')
    .sort()
    .map((row) => row.split('\t'));
  return [...grouped(rows, ([name = '']) => (/^\w{1,100}$/.test(name) ? name : undefined))].map(([name, readings]) => ({
    name,
    isOn: readings[0][1] === 'true',
    readers: [...new Set(readings.map(([, , method = '']) => method))],
  }));
}
