/** Writes a document into the folder of its report. */

import type { FolderContent } from '../../fixtures/files.ts';
import { jsonText } from '../../fixtures/write.ts';
import { replaceKeepingFindings } from '../earlier.ts';
import { inReport } from '../folders/report.ts';
import { articleOf } from './article.ts';
import type { ReportDocument } from './document.ts';
import { articleMarkdown } from './markdown.ts';

/**
 * The two files that every report has.
 * @param earlier how many counterexamples of earlier runs the folder keeps.
 */
export function summaryFiles(document: ReportDocument, earlier: number): FolderContent {
  return new Map([
    ['report.json', jsonText(document.json())],
    ['report.md', articleMarkdown(articleOf(document, earlier))],
  ]);
}

/**
 * An earlier report there is replaced, but its counterexamples are kept under `earlier/`.
 * @param more the files of further formats.
 * @returns the file that people open.
 * @throws OutputError when another run writes there, a file of the user's is in the way, or the folder cannot be written.
 */
export function writeDocument(document: ReportDocument, more: FolderContent = new Map()): string {
  const files = new Map([...document.files(), ...more]);
  const filesWith = (earlier: number) => new Map([...summaryFiles(document, earlier), ...files]);
  const options = { stored: document.stored(), durable: document.complete };
  inReport(document.out, (folder) => replaceKeepingFindings(folder, files, filesWith, options));
  return files.has('report.html') ? 'report.html' : 'report.md';
}
