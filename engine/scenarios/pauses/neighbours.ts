/** Finds the unchanged methods in which an edit elsewhere can open a race. */

import type { ChangedMethod, Code, Method } from '../../../adapters/adapter.ts';

/** So many are taken for each changed method. */
const MOST = 4;
const JOURNALING = /^EditLog\.log/;

/**
 * The methods that journal what the changed methods replay, at the lines that do. Replay has one thread, so its races are in the order of
 * the entries. They are told by the words that their names share.
 */
export function writersFor(changed: readonly ChangedMethod[], { methods }: Code): readonly ChangedMethod[] {
  const writers = methods.flatMap((method) => linesCalling(JOURNALING, method));
  return changed
    .filter(({ method }) => /\..*replay/i.test(method.name))
    .flatMap(({ method: replay }) => {
      const scores = writers.map((writer) => likenessOf(replay, writer));
      const best = Math.max(1, ...scores);
      return writers.filter((_, nth) => scores[nth] === best).slice(0, MOST);
    });
}

/** The loops of the methods that call a changed one, or that it calls. An edit may take away their lock, or their copy of a collection. */
export function loopsAround(changed: readonly ChangedMethod[], { methods }: Code): readonly ChangedMethod[] {
  const own = new Set(changed.map(({ method }) => method.name));
  const loops = methods.flatMap((method) => (own.has(method.name) ? [] : linesCalling(/^Iterator\./, method)));
  return changed.flatMap(({ method: edited }) =>
    loops.filter(({ method }) => calls(edited, method) || calls(method, edited)).slice(0, MOST),
  );
}

function linesCalling(callee: RegExp, method: Method): readonly ChangedMethod[] {
  const lines = method.lines.filter(({ call = '' }) => callee.test(call));
  return lines.length === 0 ? [] : [{ method, lines }];
}

function calls({ lines }: Method, { name }: Method): boolean {
  return lines.some(({ call }) => call === name);
}

function likenessOf(replay: Method, { method, lines }: ChangedMethod): number {
  const words = new Set([method.name, ...lines.map(({ call = '' }) => call)].flatMap(wordsIn));
  return wordsIn(replay.name).filter((word) => words.has(word)).length + Number(method.file === replay.file);
}

function wordsIn(name: string): readonly string[] {
  return (name.replace(/.*\./, '').match(/[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
}
