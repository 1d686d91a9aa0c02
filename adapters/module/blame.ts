/** Turns what the user's code has thrown into a `Breakdown`, with the part of the stack that lies in that code. */
import { basename, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { inspect, types } from 'node:util';
import { Breakdown, NoAnswer, type Stack, TargetError } from '../adapter.ts';

/** The code of the kit that calls the user's. With source maps, a stack names the same places outside `dist`. */
const callers = ['../module/', '../stdio/', '../observing/', '../sleeping.', '../linked.', '../../engine/']
  .map((path) => new URL(path, import.meta.url))
  .flatMap((url) => [url.href, fileURLToPath(url)])
  .flatMap((place) => [place, place.replace(/[\\/]dist(?=[\\/](?:adapters|engine)[\\/])/, '')]);

/** @param call what the kit had asked for, such as `apply load`. */
export function thrownBy(call: string, error: unknown): TargetError {
  if (error instanceof NoAnswer) return unanswered(error.call ?? call, error.message, error.stacks);
  return blamed(error, `the adapter's ${call} threw`);
}

/** @param how such as `an unhandled rejection`. */
export function strayError(how: string, error: unknown): TargetError {
  return blamed(error, `the system had ${how}:`);
}

/** @param stacks where the code was running, or where it waits. */
export function unanswered(call: string, why: string, stacks: readonly Stack[]): Breakdown {
  return new Breakdown(`no answer to ${call}`, `the adapter's ${call} never answered: ${why}`, stacks);
}

function blamed(error: unknown, introduction: string): TargetError {
  if (error instanceof TargetError) return error;
  if (!(types.isNativeError(error) || error instanceof Error))
    return new Breakdown('a thrown value that is no Error', `${introduction} ${inspect(error)}`);
  const frames = framesOf(error.stack);
  const message = `${introduction} ${String(error)}`;
  const [innermost] = frames.filter((frame) => !isOfNode(frame));
  // The kit has stumbled over an answer, which proves nothing about the system.
  if (innermost !== undefined && isOfKit(innermost))
    return new TargetError('unable', `${message}, at ${innermost}`, error);
  const own = frames.find((frame) => !isOfNode(frame) && !isOfKit(frame) && !frame.includes('node_modules'));
  const place = own ?? innermost;
  const kind = place === undefined ? error.name : `${error.name} in ${functionOf(place)}`;
  return new Breakdown(kind, message, stacksOf(String(error), ownFramesOf(error.stack)));
}

function framesOf(stack = ''): readonly string[] {
  return stack.split(/\n\s+at /).slice(1);
}

/** Nothing if there are no frames. */
export function stacksOf(title: string, frames: readonly string[]): readonly Stack[] {
  return frames.length === 0 ? [] : [{ title, frames }];
}

/** The part of a stack that lies in the user's code. */
export function ownFramesOf(stack: string | undefined): readonly string[] {
  const named = framesOf(stack).filter((frame) => !isOfNode(frame));
  const first = named.findIndex((frame) => !isOfKit(frame));
  // Whatever has called the kit is no part of the bug.
  const end = named.findIndex((frame, nth) => nth > first && isOfKit(frame));
  return first < 0 ? [] : named.slice(first, end < 0 ? undefined : end).map(withRelativePath);
}

/** Built-in functions such as `Array.map` have no file. The simulator stands for Node.js. */
function isOfNode(frame: string): boolean {
  if (/[\\/]adapters[\\/]simulator[\\/.]/.test(frame)) return true;
  return /\bnode:|<anonymous>(?::\d+:\d+)?\)?$|\(index \d+\)$/.test(frame);
}

function isOfKit(frame: string): boolean {
  return callers.some((folder) => frame.includes(folder)) && !frame.includes('.test.');
}

/** A report must not depend on where the project lies. */
function withRelativePath(frame: string): string {
  return frame.replace(`${pathToFileURL(process.cwd()).href}/`, '').replace(process.cwd() + sep, '');
}

/** The name of a frame's function, or of its file if the function has none. */
function functionOf(frame: string): string {
  const [, name] = /^(?:async )?(.+?)(?: \[as .+\])? \(/.exec(frame) ?? [];
  return name ?? basename(frame).replace(/(?::\d+)+$/, '');
}
