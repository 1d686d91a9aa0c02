import type { Fixture, LawCase } from '../../fixtures/documents.ts';
import { type Case, withExpected } from '../../reports/expectations/cases.ts';
import { profileValue } from '../values.ts';

/** Finds the expected results of one fixture in this thread, by the profile that it names. */
export async function expectAsOrdered(document: Fixture | LawCase): Promise<Case> {
  const name = document.kind === 'tabletproof-law' ? document.profile : document.scenario.profile;
  return withExpected(document, profileValue(name));
}
