import { join, posix } from 'node:path';
import type { Fixture } from '../../../fixtures/documents.ts';
import { expectReplaceable, replaceFolder } from '../../../fixtures/files.ts';
import { jsonText } from '../../../fixtures/write.ts';
import { allProperties as properties } from '../../../properties/catalog.ts';
import { caseOf } from '../../../reports/counterexample.ts';
import { namedByAdapter, targetFile } from '../../../reports/namedTarget.ts';
import { slug } from '../../../reports/report.ts';
import { plain } from '../../../reports/text.ts';
import { acceptedText } from '../files/accepted.ts';
import { type Acceptance, acceptanceOf, type ComparisonResult, comparedPromises, type Example } from '../index.ts';
import { entriesOf, type Told } from './entries.ts';
import { comparisonJunit } from './junit.ts';
import { comparisonMarkdown } from './markdown.ts';
import { comparisonPage } from './page.ts';

/** Where a comparison is written when nothing else is said. */
export const defaultComparisonFolder = 'tabletproof-comparison';

/** As in `schemas/comparison.schema.json`. */
export interface ComparisonDocument extends ComparisonResult {
  readonly kind: 'tabletproof-comparison';
  readonly version: 1;
}

/** `comparison.json`. */
export function comparisonDocument(result: ComparisonResult): ComparisonDocument {
  return { kind: 'tabletproof-comparison', version: 1, ...result };
}

function mayReplace(path: string): boolean {
  return /^(comparison\.(json|md|html)|junit\.xml|accept\.yaml|logs\/(base|target)(-snapshots)?\/(frontend|backends)\.log|changes\/[\d.]+\/(fixture|law|target)\.json)$/.test(
    path,
  );
}

/** @throws OutputError when the folder holds anything but an earlier comparison, or cannot be written */
export function expectComparisonFolder(folder: string): void {
  expectReplaceable(folder, mayReplace);
}

/**
 * Writes a comparison in all formats, in place of an earlier one.
 * @param logs the files within the folder that the builds have written, which stay
 * @throws OutputError when the folder holds anything else, or cannot be written
 */
export function writeComparison(folder: string, result: ComparisonResult, logs: readonly string[] = []): void {
  const entries = entriesOf(result, folder);
  const all = entries.flatMap((entry) => [entry, ...entry.others]);
  const files = new Map([
    ['comparison.json', jsonText(comparisonDocument(result))],
    ['comparison.md', comparisonMarkdown(result, entries)],
    ['comparison.html', comparisonPage(result, entries)],
    ['junit.xml', comparisonJunit(result, entries)],
    [
      'accept.yaml',
      acceptedText([...result.accepted, ...all.filter(({ symptom }) => symptom.breaks.length === 0).map(proposal)]),
    ],
    ...all.flatMap((told) => replayFiles(told, result)),
  ]);
  replaceFolder(folder, files, {
    mayReplace,
    durable: false,
    kept: new Map(logs.map((log) => [log, join(folder, log)])),
  });
}

function proposal({ symptom, number, sentence }: Told): Acceptance {
  return { reason: plain(`${number}: ${sentence}`), ...acceptanceOf(symptom) };
}

function replayFiles(told: Told, result: ComparisonResult): [string, string][] {
  const {
    file,
    symptom: { example, law },
  } = told;
  if (file === undefined) return [];
  const document =
    example === undefined ? law && caseOf(law, { ...result, properties }) : fixtureOf(told, example, result);
  const named = namedByAdapter(result);
  const replayed: [string, string] = [file, jsonText(document)];
  return named === undefined ? [replayed] : [replayed, [posix.join(file, '..', targetFile), jsonText(named)]];
}

/** Where a promise is at stake, any way to keep it passes. Otherwise a build must do what the base did. */
function fixtureOf(
  { symptom, sentence }: Told,
  { scenario, step, differences }: Example,
  { base, target }: ComparisonResult,
): Fixture {
  const { breaks, fixes, regression } = symptom;
  // One build alone cannot be checked for a promise that is about two.
  const broken = (breaks.length > 0 ? breaks : fixes).filter(
    ({ property }) => !Object.values(comparedPromises).some(({ id }) => id === property),
  );
  const keeps = (symptom.incident === undefined ? broken : [symptom.incident]).map(({ property, kind }) => ({
    property,
    kind,
  }));
  const cells = keeps.length > 0 || regression !== undefined ? [] : differences.slice(0, 1);
  const own = properties.filter(({ id }) => keeps.some(({ property }) => property === id));
  return {
    ...{ kind: 'tabletproof-fixture', version: 1, id: slug(symptom.kind), title: plain(sentence) },
    clauses: [...new Set(own.flatMap(({ clauses }) => clauses))],
    properties: own.map(({ id }) => id),
    story: plain(`Found by comparing ${target} with ${base}.`),
    scenario,
    compared: {
      keeps,
      shows: cells.map(({ name, column, base: value }) => ({ step, name, column, value })),
      ...(regression && { limit: { measure: regression.measure, most: regression.most } }),
    },
    expect: 'pass',
  };
}
