import * as fc from 'fast-check';
import type { LawCall } from '../../../adapters/adapter.ts';
import { documents, leaderHost } from './documents.ts';
import { at, itemsOf, mappingOf, type Path, type Written, withValue } from './edits.ts';
import { flaws } from './flaws.ts';
import { plainStyle, render, styles } from './render.ts';

/** The questions of one sample. */
type Questions = fc.Arbitrary<readonly LawCall[]>;

const full = documents(true);

/** Asks what a file means; the leader is another host than all that are drawn. */
function question(text: string): LawCall {
  return { law: 'readRestoreFile', args: [text, leaderHost] };
}

/** Asks about a document written as JSON, which is YAML whose meaning nobody can be in doubt about. */
function plain(document: Written): LawCall {
  return question(JSON.stringify(document));
}

/** The document of a question in plain JSON; an empty one when it is none. */
export function documentOf(call: LawCall | undefined): Written {
  try {
    return mappingOf(JSON.parse(String(call?.args[0])));
  } catch {
    return {};
  }
}

/** Files with a flaw that this property forbids, in every style. */
export function brokenFiles(property: string): Questions {
  const forbidden = flaws.filter((flaw) => flaw.property === property);
  return fc
    .tuple(full, fc.constantFrom(...forbidden), fc.nat(20), styles)
    .map(([document, flaw, nth, style]) => [question(render(flaw.plant(document, nth).document, style))]);
}

/** A file in any style, and the same as plain JSON. */
export const twins: Questions = fc
  .tuple(fc.oneof(full, documents(false)), styles)
  .map(([document, style]) => [question(render(document, style)), plain(document)]);

/** No frontend says its type; then the first says it in capitals or leaves it empty. */
export const typeless: Questions = fc
  .tuple(full, fc.constantFrom('FOLLOWER', 'OBSERVER', 'Observer', null))
  .map(([document, type]) => {
    const bare = itemsOf(document.frontends).map((item) => ({ ...mappingOf(item), type: undefined }));
    const typed = bare.map((item, nth) => (nth === 0 ? { ...item, type } : item));
    return [bare, typed].map((frontends) => plain({ ...document, frontends }));
  });

/** Keys that look like ones that are known, where a reader might take them for those: in the place of one, or beside it. */
const misspellings: readonly (readonly [at: Path, instead: string, key: string, value: unknown])[] = [
  [['storage_volumes', 0], '', 'locations', 's3://elsewhere/other'],
  [['storage_volumes', 0], '', 'Location', 's3://elsewhere/other'],
  [['storage_volumes', 0], 'comment', 'comments', 'other'],
  [['storage_volumes', 0], '', 'property', [{ key: 'aws.s3.use_instance_profile', value: 'true' }]],
  [['frontends', 0], 'type', 'types', 'observer'],
  [['frontends', 0], 'type', 'role', 'observer'],
  [['frontends', 0], '', 'editLogPort', 1234],
  [['compute_nodes', 0], '', 'heartbeat_port', 1234],
  [['cluster_snapshot'], '', 'storage_volume', 'other'],
  [['cluster_snapshot'], '', 'cluster_snapshot_paths', 's3://elsewhere/s/meta'],
  [[], 'frontends', 'frontend', [{ host: 'stray.example.com', edit_log_port: 9010 }]],
  [[], 'compute_nodes', 'computeNodes', []],
];

/** A document, and the same with a key that is unknown. */
export const strayKeys: Questions = fc
  .tuple(full, fc.constantFrom(...misspellings))
  .map(([document, [place, instead, key, value]]) => {
    const base = instead === '' ? document : withValue(document, [...place, instead], undefined);
    return [plain(base), plain(withValue(base, [...place, key], value))];
  });

/** The leader is listed. */
export const leaderListed: Questions = fc.tuple(full, fc.nat(20), styles).map(([document, nth, style]) => {
  const place = ['frontends', nth % itemsOf(document.frontends).length, 'host'];
  return [question(render(withValue(document, place, leaderHost), style))];
});

/** Sections that can be left out together; the volumes only with what names one of them. */
const optional = fc.constantFrom(
  ['frontends'],
  ['compute_nodes'],
  ['frontends', 'compute_nodes'],
  ['cluster_snapshot'],
  ['cluster_snapshot', 'storage_volumes'],
);

/** A full document with something else in the place of some sections; undefined leaves them out. */
function instead(value: null | undefined): fc.Arbitrary<Written> {
  return fc
    .tuple(full, optional)
    .map(([document, names]) => names.reduce((old, name) => withValue(old, [name], value), document));
}

/** A document that was full before some sections were left out. */
export const partialFiles: Questions = instead(undefined).map((document) => [plain(document)]);

/** Files without content, in the ways in which there is nothing, and sections with nothing behind their keys. */
export const blankFiles: Questions = fc.oneof(
  fc
    .constantFrom(
      '',
      '\n',
      '   \n\n',
      '# frontends:\n#   - host: a\n',
      '---\n',
      '---\n# nothing\n',
      '{}\n',
      '\r\n# a\r\n',
    )
    .map((text) => [question(text)]),
  fc.tuple(instead(null), styles).map(([document, style]) => [question(render(document, style)), plain(document)]),
);

/** A path with slashes behind it, and one that ends where there is no snapshot. */
export const slashes: Questions = fc
  .tuple(full, fc.constantFrom('', '/', '//', '///'), fc.constantFrom('/meta/image', '/meta/image/', ''))
  .map(([document, tail, wrong]) => {
    const place = ['cluster_snapshot', 'cluster_snapshot_path'];
    const path = String(at(document, place));
    const paths = [`${path}${tail}`, `${path.replace(/\/meta(?:\/image\/.*)?$/, '')}${wrong}`];
    return paths.map((changed) => plain(withValue(document, place, changed)));
  });

/** The first time in quotes, the second time not; a port the other way round. */
export const scalars: Questions = fc
  .tuple(full, fc.constantFrom('true', 'false', '7', '-3', '1.5', '1e3', '007'), fc.boolean())
  .map(([document, written, isPort]) => {
    const place = isPort ? ['frontends', 0, 'edit_log_port'] : ['storage_volumes', 0, 'properties', 0, 'value'];
    const base = isPort ? document : withValue(document, place, written);
    const other = isPort ? `"${String(at(document, place))}"` : written;
    const marked = render(withValue(document, place, 'PLACEHOLDER'), plainStyle);
    return [plain(base), question(marked.replace('PLACEHOLDER', other))];
  });
