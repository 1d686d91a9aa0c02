/** Reads the stack of an error that has ended a program. */
import { fileURLToPath } from 'node:url';
import type { Place } from '../trace.ts';

const FRAME = /^\s+at (?:async )?(?:(.*?) \()?((?:file:)?\/.*):(\d+):\d+\)?(?: \{)?$/;
/** The frames of the simulator, of which a real process would have none. */
const OWN = /[\\/](adapters[\\/](simulator[\\/.](?!.*\.test\.ts)|linked\.js)|simulatedDisk[\\/])|node:async_hooks/;

export function withoutOwnFrames(text: string): string {
  const lines = text.split('\n');
  // The last frame may carry the brace that opens the error's members.
  const kept = lines.flatMap((line) => (/^\s+at /.test(line) && OWN.test(line) ? (/ \{$/.exec(line) ?? []) : line));
  return kept.join('\n');
}

/** The line of the user's code at which the error was made. Packages count only if nothing else is on the stack. */
export function placesIn({ stack = '' }: Pick<Error, 'stack'>): Place[] {
  const frames = withoutOwnFrames(stack)
    .split('\n')
    .map((line) => FRAME.exec(line))
    .filter((match) => match !== null);
  const outsidePackages = frames.filter(([frame]) => !/[\\/]node_modules[\\/]/.test(frame));
  return [...outsidePackages, ...frames].slice(0, 1).map(([, functionName = '', file = '', line]) => ({
    file: file.startsWith('file:') ? fileURLToPath(file) : file,
    line: Number(line),
    functionName,
  }));
}
