import { type Dirent, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseEditedJson } from '../../adapters/documents/editedJson.ts';
import type { OldBug } from '../../engine/index.ts';
import type { Replayable } from '../../fixtures/documents.ts';
import { codeOf, messageOf, OutputError } from '../../fixtures/errors.ts';
import { type FileForm, readAs } from '../../fixtures/fileForm.ts';
import { checkReplayable } from '../../fixtures/read.ts';
import schema from '../../fixtures/schemas/old-bug.schema.json' with { type: 'json' };
import { checkOf } from '../../fixtures/schemas.ts';

/** As in `schemas/old-bug.schema.json`. Other members are notes. */
export interface OldBugDocument {
  readonly kind: 'tabletproof-old-bug';
  readonly version: 1;
  readonly bug: OldBug;
}

/** The record of one old bug. */
export const oldBugFile: FileForm<OldBugDocument> = { parse: parseEditedJson, check: checkOf(schema) };

/** The files that make a folder an entry. */
export const files = { record: 'bug.json', fixture: 'fixture.json' };

/** One folder with a record and its fixture. */
export interface Entry {
  readonly place: string;
  readonly bug: OldBug;
  readonly stored: Replayable;
}

/**
 * The entries of a folder at any depth, and the JSON files that lie in no entry.
 *
 * @throws DataError, MissingInputError when an entry is damaged.
 */
export function contentOf(place: string): { readonly entries: readonly Entry[]; readonly strays: readonly string[] } {
  const members = membersOf(place).filter(({ name }) => !/^(?:\.git$|\.tabletproof|node_modules$)/.test(name));
  const pathOf = ({ name }: Dirent) => join(place, name);
  const below = members.filter((each) => each.isDirectory()).map((each) => contentOf(pathOf(each)));
  // A link may lead in a circle, so nothing below it is searched.
  const links = members.filter((each) => each.isSymbolicLink()).map(pathOf);
  const entries = [...[place, ...links].filter(isEntry).map(entryAt), ...below.flatMap((each) => each.entries)];
  if (isEntry(place)) return { entries, strays: [] };
  const loose = members.filter((each) => each.isFile() && /\.json\b/i.test(each.name)).map(pathOf);
  const unsearched = links.filter((link) => !isEntry(link));
  return { entries, strays: [...loose, ...unsearched, ...below.flatMap(({ strays }) => strays)] };
}

function isEntry(place: string): boolean {
  return existsSync(join(place, files.record));
}

function entryAt(place: string): Entry {
  const path = join(place, files.fixture);
  const bug = withoutNotes(readAs(oldBugFile, join(place, files.record)).bug);
  return {
    place,
    bug,
    stored: readAs({ parse: parseEditedJson, check: (value) => checkReplayable(value, path) }, path),
  };
}

/** Only the members of a record that the kit knows. */
export function withoutNotes({ property, kind, firstSeen, lastSeen, goneSince, harm, isShrunk }: OldBug): OldBug {
  const optional = { ...(goneSince && { goneSince }), ...(harm && { harm }), ...(isShrunk && { isShrunk }) };
  return { property, kind, firstSeen, lastSeen, ...optional };
}

function membersOf(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((one, other) => (one.name < other.name ? -1 : 1));
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return [];
    throw new OutputError(folder, messageOf(error));
  }
}
