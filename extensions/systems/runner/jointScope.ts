/** Joins what reports say of each part of a run, for a live run and for its stored histories alike. */

import { idInPart, propertyInPart, titleInPart } from '../../../engine/search/index.ts';
import { distinctBy, grouped } from '../../../model/util/lists.ts';
import type { ListedPart } from '../../../reports/cases/kind.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import type { Scope } from './outcome.ts';

/** The scope of a store or of its backup job. Both have the name of that store, if the run has several. */
export interface NamedScope {
  readonly name: string | undefined;
  readonly scope: Scope;
}

/** A line that every store has is said once. Any other says which stores it is about. */
function linesOf(parts: readonly NamedScope[], of: (scope: Scope) => readonly string[] | undefined): readonly string[] {
  const stores = new Set(parts.map(({ name }) => name));
  const all = parts.flatMap(({ name, scope }) => (of(scope) ?? []).map((line) => ({ name, line })));
  return [...grouped(all, ({ line }) => line)].map(([line, same]) => {
    const names = [...new Set(same.flatMap(({ name }) => name ?? []))];
    return names.length === 0 || names.length === stores.size ? line : titleInPart(listed(names), line);
  });
}

function systemNameOf(parts: readonly NamedScope[]): string | undefined {
  return listed(parts.flatMap(({ scope }) => scope.systemName ?? [])) || undefined;
}

/** @param leftOut the further stores that the run does not check, each with its reason in parentheses. */
export function joinedScope(parts: readonly NamedScope[], leftOut: readonly string[] = []): Scope {
  const scopes = parts.map(({ scope }) => scope);
  const named = [...grouped(parts, ({ name }) => name)].map(
    ([name, same]): ListedPart => ({ name, title: systemNameOf(same) ?? name }),
  );
  return {
    notChecked: parts.flatMap(({ name, scope }) => scope.notChecked.map((each) => propertyInPart(name, each))),
    notSelected: parts.flatMap(({ name, scope }) => scope.notSelected.map((each) => propertyInPart(name, each))),
    notTried: [...leftOut, ...linesOf(parts, ({ notTried }) => notTried)],
    usualLimits: linesOf(parts, ({ usualLimits }) => usualLimits),
    pairs: parts.flatMap(({ name, scope }) =>
      scope.pairs.map((pair) => ({ ...pair, id: idInPart(name, pair.id), fault: titleInPart(name, pair.fault) })),
    ),
    machineLimits: distinctBy(
      scopes.flatMap(({ machineLimits }) => machineLimits),
      ({ what, remedy }) => `${what} ${remedy}`,
    ),
    systemName: systemNameOf(parts),
    isLibrary: false,
    notes: linesOf(parts, ({ notes }) => notes),
    faults: distinctBy(
      scopes.flatMap(({ faults }) => faults),
      ({ name, title }) => `${name} ${title}`,
    ),
    parts: named.length > 0 ? named : undefined,
    untestedParts: [...new Set([...leftOut, ...scopes.flatMap(({ untestedParts = [] }) => untestedParts)])],
    caches: [...new Set(scopes.flatMap(({ caches = [] }) => caches))],
    withoutBackup: [...new Set(scopes.flatMap(({ withoutBackup = [] }) => withoutBackup))],
  };
}

/** The release of each store, or the one of the only store. */
export function joinedVersion(
  parts: readonly { readonly name: string | undefined; readonly version: string | undefined }[],
): string | undefined {
  const stores = distinctBy(parts, ({ name }) => name);
  return stores.flatMap(({ name, version }) => (version ? titleInPart(name, version) : [])).join('; ') || undefined;
}
