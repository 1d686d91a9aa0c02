import type { Alias } from '../../engine/index.ts';

/** Puts names in the place of a target's ids. */
export type Naming = (text: string) => string;

/** A number without a noun before it may be a count. It is taken for an id only if it is long, has no unit and is no part of a path. */
const BARE_ID = /(?<![\w./-])\d{5,}(?![\w/-]|\.\d| (?:ms|s|bytes)\b)/g;

/** Rewrites `path 10002 of backend 10001` as `disk 0 of b1`, and so on. What has no name stays as it is. */
export function naming(aliases: readonly Alias[]): Naming {
  const byNoun = new Map(aliases.map(({ noun, id, name }) => [`${noun} ${id}`, name]));
  const byId = unambiguous(aliases);
  const withNoun = (all: string, noun: string, id: string): string => {
    const name = noun === 'path' ? byId.get(id) : byNoun.get(`${noun} ${id}`);
    if (name === undefined) return all;
    return noun === 'tablet' || noun === 'replica' ? `${noun} ${name}` : name;
  };
  return (text) =>
    text
      .replace(/path (-?\d+) of backend (\d+)/g, (all, path, backend) => byNoun.get(`path ${backend}/${path}`) ?? all)
      .replace(/bucket (\d+) of (\w+\.\w+)/g, 'tablet $2[$1]')
      .replace(/tablet \d+ \(([^()]+\[\d+\])\)/g, 'tablet $1')
      .replace(/(?<![\w/])(\d+)\/(\d+)(?![\w/])/g, (all, tablet, id) =>
        byNoun.has(`tablet ${tablet}`) ? (byNoun.get(`replica ${id}`) ?? all) : all,
      )
      .replace(/\b(backend|tablet|replica|job|path) (-?\d+)\b/g, withNoun)
      .replace(
        /(?<![\w/])(?:snapshot )?(automated_cluster_snapshot_\d+)/g,
        (all, id) => byNoun.get(`snapshot ${id}`) ?? all,
      )
      .replace(BARE_ID, (id) => byId.get(id) ?? id);
}

/** Leaves out an id that several things have, and a name that several ids have had: to replace these would lose what a text says. */
function unambiguous(aliases: readonly Alias[]): ReadonlyMap<string, string | undefined> {
  const names = new Map<string, string | undefined>();
  const taken = new Set<string>();
  for (const { id, name } of aliases) {
    const bare = id.slice(id.indexOf('/') + 1);
    names.set(bare, names.has(bare) || taken.has(name) ? undefined : name);
    taken.add(name);
  }
  return names;
}

/** Whether a text holds a name as a whole: `b1` is not in `b12`, nor `t1` in `t1.p1[0]`. */
export function mentions(text: string, name: string): boolean {
  if (name === '') return false;
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const end = at + name.length;
    if (!/\w/.test(text.charAt(at - 1)) && !/^\.?\w/.test(text.slice(end, end + 2))) return true;
  }
  return false;
}
