import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../../adapters/documents/json.ts';
import { type CampaignResult, type Finding, findingKey, type OldBug, type StoredBug } from '../../engine/index.ts';
import { codeOf, messageOf, OutputError } from '../../fixtures/errors.ts';
import { type FileForm, readAs } from '../../fixtures/fileForm.ts';
import { scratchBeside, writeFileAtomically } from '../../fixtures/files.ts';
import { readReplayable } from '../../fixtures/read.ts';
import schema from '../../fixtures/schemas/old-bug.schema.json' with { type: 'json' };
import { checkOf } from '../../fixtures/schemas.ts';
import { jsonText } from '../../fixtures/write.ts';
import { caseOf } from '../counterexample.ts';
import { slug } from '../report.ts';

/** As in `schemas/old-bug.schema.json`. */
export interface OldBugDocument {
  readonly kind: 'tabletproof-old-bug';
  readonly version: 1;
  readonly bug: OldBug;
}

/** The record of one old bug. */
export const oldBugFile: FileForm<OldBugDocument> = { parse: parseJson, check: checkOf(schema) };

const files = { record: 'bug.json', fixture: 'fixture.json' };

/**
 * The old bugs that a folder keeps; none if it does not exist yet.
 *
 * @throws DataError, MissingInputError when an entry is damaged.
 */
export function readOldBugs(folder: string): readonly StoredBug[] {
  return entriesIn(folder).map(({ place, bug }) => {
    const stored = readReplayable(join(place, files.fixture));
    if (stored.form !== 'law') return { ...bug, evidence: { scenario: stored.fixture.scenario } };
    return { ...bug, evidence: { calls: stored.law.calls.map(({ law, args }) => ({ law, args })) } };
  });
}

/**
 * Stores what a campaign with `oldBugs` has shown of them. Nothing is deleted, so entries may be renamed and hold notes.
 *
 * @throws OutputError when the folder cannot be written.
 */
export function writeOldBugs(folder: string, result: CampaignResult): void {
  const places = new Map(entriesIn(folder).map(({ place, bug }) => [findingKey(bug), place]));
  for (const { status: _, ...bug } of result.baseline?.oldBugs ?? []) {
    const place = places.get(findingKey(bug)) ?? join(folder, nameOf(bug));
    const shown = result.counterexamples.find((each) => each.tolerated && findingKey(each) === findingKey(bug));
    if (shown === undefined && !places.has(findingKey(bug))) continue;
    // The record comes last, so that a run which is killed leaves none without its fixture.
    if (shown !== undefined) writeFileAtomically(join(place, files.fixture), jsonText(caseOf(shown, result)));
    const document: OldBugDocument = { kind: 'tabletproof-old-bug', version: 1, bug };
    writeFileAtomically(join(place, files.record), jsonText(document));
  }
}

/** @throws OutputError unless the folder can be made and written, which must not turn out only after a night's search. */
export function expectOldBugFolder(folder: string): void {
  rmSync(scratchBeside(join(folder, files.record)), { recursive: true });
}

/** Long kinds can begin alike, so the name ends with a digest. */
function nameOf(bug: Finding): string {
  const digest = createHash('sha256').update(findingKey(bug)).digest('hex');
  return `${slug(bug.property)}-${slug(bug.kind)}-${digest.slice(0, 6)}`;
}

function entriesIn(folder: string): readonly { readonly place: string; readonly bug: OldBug }[] {
  return namesIn(folder)
    .map((name) => join(folder, name))
    .filter((place) => existsSync(join(place, files.record)))
    .map((place) => ({ place, bug: readAs(oldBugFile, join(place, files.record)).bug }));
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return [];
    throw new OutputError(folder, messageOf(error));
  }
}
