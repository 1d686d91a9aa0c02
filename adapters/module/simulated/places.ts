/** Tells where in the user's code a timer was set. */
import { basename } from 'node:path';

/** The innermost frame is mostly that of a helper such as `sleep`, so its callers are named too. */
const FRAMES_SHOWN = 3;

const foreign =
  /\bnode:|[\\/]adapters[\\/](?:simulator[\\/.]|linked\.)|[\\/]module[\\/](?:simulated[\\/]\w+|plainSystem|userCode|calls)\.[jt]s/;

/** For example `sleep (store.ts:3), from Store.load (store.ts:41)`. A function without a name is left out, unless all are. */
export function placeOf({ stack = '' }: Error): string {
  const frames = stack
    .split(/\n\s+at /)
    .slice(1)
    .filter((frame) => !foreign.test(frame))
    .flatMap(shortened);
  const named = frames.filter((frame) => frame.endsWith(')'));
  return (named.length > 0 ? named : frames).slice(0, FRAMES_SHOWN).join(', from ');
}

/** Built-in functions such as `Array.map` have no file, and give nothing. */
function shortened(frame: string): string[] {
  const [, name, file, line] = /^(?:async )?(?:(.+?) \()?(.+?):(\d+):\d+\)?$/.exec(frame) ?? [];
  if (file === undefined) return [];
  const where = `${basename(file)}:${line}`;
  return [name === undefined ? where : `${name} (${where})`];
}
