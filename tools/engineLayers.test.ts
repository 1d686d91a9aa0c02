import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');

/** The core in the order in which data flows, and what drives it. */
const core = ['scenarios', 'search', 'running', 'tolerating', 'shrinking', 'verdict', 'campaign'];
const order = [...core, 'realTime', 'runCampaign.ts', 'selfCheck', 'index.ts'];

const frontendOrder = [
  ...['wire', 'backends', 'supervisor', 'launching', 'stepping'],
  ...['replicas', 'sharedData', 'scenarios', 'realTime', 'virtualTime', 'knownBugs', 'frontend.ts'],
];
const orders = { 'engine/': order, 'extensions/simulation/': frontendOrder };

const sources = Object.keys(orders)
  .flatMap((top) => readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => top + path))
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => /(?<!\.test)\.ts$/.test(path) && !path.includes('testing/'));

/** The sources that a file imports. */
function importsOf(file: string): readonly string[] {
  const specifiers = readFileSync(join(root, file), 'utf8').match(/(?<=(?:from |import\()')\.[^']+/g) ?? [];
  return specifiers.map((each) => posix.join(posix.dirname(file), each)).filter((each) => sources.includes(each));
}

/** The layers of a folder, which are its files and folders, each with the other ones that it imports. */
function layersOf(folder: string): ReadonlyMap<string, ReadonlySet<string>> {
  const layerOf = (file: string): string => file.slice(folder.length).replace(/\/.*/, '');
  const layers = new Map<string, Set<string>>();
  for (const file of sources.filter((each) => each.startsWith(folder))) {
    const used = layers.get(layerOf(file)) ?? new Set();
    for (const other of importsOf(file)) if (other.startsWith(folder)) used.add(layerOf(other));
    used.delete(layerOf(file));
    layers.set(layerOf(file), used);
  }
  return layers;
}

/** The layers that no order can place behind all that they import. */
function unplaced(layers: ReadonlyMap<string, ReadonlySet<string>>): readonly string[] {
  const waiting = [...layers].filter(([, used]) => [...used].some((each) => layers.has(each)));
  return waiting.length === layers.size ? [...layers.keys()] : unplaced(new Map(waiting));
}

const folders = new Set(
  sources
    .filter((file) => file.startsWith('engine/'))
    .flatMap((file) => [...file.matchAll(/(?<=\/)/g)].map(({ index }) => file.slice(0, index))),
);

test.each([...folders, 'extensions/simulation/'])('the layers of %s have an order', (folder) => {
  const layers = layersOf(folder);
  expect(unplaced(layers)).toEqual([]);
});

test.each(Object.entries(orders))('no part of %s imports a later one', (folder, order) => {
  const layers = layersOf(folder);
  expect([...layers.keys()].sort()).toEqual(order.toSorted());
  const later = [...layers].flatMap(([layer, used]) =>
    [...used].filter((other) => order.indexOf(other) > order.indexOf(layer)).map((other) => `${layer} -> ${other}`),
  );
  expect(later).toEqual([]);
});
