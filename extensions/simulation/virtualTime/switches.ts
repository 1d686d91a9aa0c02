import type { ConfigInterval, ConfigSwitch } from '../../../adapters/adapter.ts';
import { grouped } from '../../../model/util/lists.ts';

/** What comes less often than every `longMs` seldom runs in a scenario. */
const intervals = { longMs: 120_000, shortMs: 5_000 };

/** The switches in the rows of `Switches.java`, by name. */
export function switchesIn(text: string): readonly ConfigSwitch[] {
  return itemsIn(text).flatMap(({ name, value, readers }) =>
    ['true', 'false'].includes(value) ? [{ name, isOn: value === 'true', readers }] : [],
  );
}

/** The long intervals in the same rows. StarRocks ends their names with the unit. */
export function longIntervalsIn(text: string): readonly ConfigInterval[] {
  return itemsIn(text).flatMap(({ name, value, readers }) => {
    const unit = /_interval_(ms|milliseconds?|s|sec|seconds?)$/.exec(name)?.[1];
    const unitMs = unit?.startsWith('m') === true ? 1 : 1_000;
    const isLong = unit !== undefined && Number(value) * unitMs > intervals.longMs;
    return isLong ? [{ name, short: intervals.shortMs / unitMs, readers }] : [];
  });
}

function itemsIn(text: string) {
  const rows = text
    .split('\n')
    .sort()
    .map((row) => row.split('\t'));
  return [...grouped(rows, ([name = '']) => (/^\w{1,100}$/.test(name) ? name : undefined))].map(([name, readings]) => ({
    name,
    value: readings[0][1] ?? '',
    readers: [...new Set(readings.map(([, , method = '']) => method))],
  }));
}
