import { type Both, type Incompatibility, opposite, type Side } from '../types.ts';

/** For each minor release, the oldest patch of the one before to which StarRocks' release notes allow a downgrade. */
const floors = new Map([
  ['3.5', '3.4.5'],
  ['4.0', '3.5.2'],
  ['4.1', '4.0.6'],
]);
/** Patches from which there is no way back, even within their minor release. */
const barriers = ['3.5.2'];

const { compare } = new Intl.Collator('en', { numeric: true });

/** A way from one build to the other, and what StarRocks says of it. */
export interface Route extends Pick<Incompatibility, 'direction' | 'reader'> {
  readonly support: 'promised' | 'open' | 'excluded';
}

/** Builds without a release number are of main, where a new format may come before any release can read it. */
export function routeTo(reader: Side, versions: Both<string>): Route {
  const [from, to] = [versions[opposite[reader]], versions[reader]].map(
    (version) => /^\d+\.\d+\.\d+/.exec(version)?.[0],
  );
  const given = reader === 'target' ? 'upgrade' : 'downgrade';
  if (from === undefined || to === undefined)
    return { reader, direction: given, support: from === to && given === 'upgrade' ? 'promised' : 'open' };
  if (from === to) return { reader, direction: given, support: 'promised' };
  if (compare(from, to) < 0)
    return { reader, direction: 'upgrade', support: areNeighbours(from, to) ? 'promised' : 'open' };
  const isBelow = [floors.get(minorOf(from)) ?? to, ...barriers.filter((each) => minorOf(each) === minorOf(to))].some(
    (floor) => compare(to, floor) < 0 && compare(floor, from) <= 0,
  );
  return {
    reader,
    direction: 'downgrade',
    support: isBelow ? 'excluded' : areNeighbours(to, from) ? 'promised' : 'open',
  };
}

function areNeighbours(older: string, newer: string): boolean {
  return [newer, floors.get(minorOf(newer)) ?? newer].map(minorOf).includes(minorOf(older));
}

function minorOf(release: string): string {
  return release.replace(/\.\d+$/, '');
}
