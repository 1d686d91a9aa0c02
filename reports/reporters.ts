import { itfJson } from './formats/itf.ts';
import type { ReportView } from './view.ts';

/** The formats that can be asked for. JSON and Markdown are always written. */
export const reporterNames = ['html', 'junit', 'sarif', 'github', 'badge', 'itf', 'json', 'markdown'] as const;
export type ReporterName = (typeof reporterNames)[number];

/** What formats need to know of their surroundings. */
export interface Surroundings {
  /** The folder from which tools resolve paths. */
  readonly root: string;
  /** Of the kit. */
  readonly version: string;
}

type File = readonly [path: string, text: string];

/** Each loads its libraries only when it is asked for. */
const reporters: Readonly<Record<ReporterName, (view: ReportView, around: Surroundings) => Promise<readonly File[]>>> =
  {
    html: async (view) => [[`${view.name}.html`, view.page()]],
    junit: async (view) => [['junit.xml', (await import('./formats/junit.ts')).junitXml(view)]],
    sarif: async (view, { root, version }) => [
      [`${view.name}.sarif`, (await import('./formats/sarif.ts')).sarifJson(view, root, version)],
    ],
    github: async (view) => [['summary.md', view.summary()]],
    badge: async (view) => [['badge.svg', (await import('./formats/badge.ts')).badgeSvg(view)]],
    itf: async (view) => view.traces().map((trace) => [`${trace.folder}/trace.itf.json`, itfJson(trace)]),
    json: async () => [],
    markdown: async () => [],
  };

/** The files of these formats: path within the report, and text. */
export async function reporterFiles(
  names: readonly ReporterName[],
  view: ReportView,
  around: Surroundings,
): Promise<ReadonlyMap<string, string>> {
  return new Map((await Promise.all(names.map((name) => reporters[name](view, around)))).flat());
}
