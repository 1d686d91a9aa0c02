import { join } from 'node:path';
import { parseJson } from '../adapters/documents/json.ts';
import type { CampaignResult, PropertyResult } from '../engine/index.ts';
import { DataError, MissingInputError } from '../fixtures/errors.ts';
import { readAs } from '../fixtures/fileForm.ts';
import { reportFormOf } from '../fixtures/schemas.ts';
import type { Report } from './report.ts';

const checkReport = reportFormOf<Report>();

/** The report that a folder holds; undefined when there is none that can be read. */
export function lastReport(folder: string): Report | undefined {
  try {
    return readAs({ parse: parseJson, check: checkReport }, join(folder, 'report.json'));
  } catch (error) {
    if (error instanceof DataError || error instanceof MissingInputError) return undefined;
    throw error;
  }
}

/** Marks the notes that the last run did not have, although it judged their property on the same target to its end. */
export function withNewNotes(result: CampaignResult, last: Report | undefined): CampaignResult {
  if (last === undefined || !last.complete || last.bailed || last.interrupted !== undefined) return result;
  if (last.target !== result.target || last.profile !== result.profile) return result;
  const marked = (property: PropertyResult): PropertyResult => {
    const before = last.properties.find(({ id }) => id === property.id);
    if (before === undefined || property.notes === undefined) return property;
    const kinds = new Set(before.notes?.map(({ kind }) => kind));
    return {
      ...property,
      notes: property.notes.map((note) => (kinds.has(note.kind) ? note : { ...note, isNew: true })),
    };
  };
  return { ...result, properties: result.properties.map(marked) };
}
