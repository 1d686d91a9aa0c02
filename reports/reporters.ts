import type { Findings } from './findings.ts';

/** The formats that can be asked for. `report.json` and `report.md` are always written. */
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
const reporters: Readonly<
  Record<ReporterName, (findings: Findings, around: Surroundings) => Promise<readonly File[]>>
> = {
  html: async (findings) => [['report.html', (await import('./html/page.ts')).reportPage(findings)]],
  junit: async (findings) => [['junit.xml', (await import('./formats/junit.ts')).junitXml(findings)]],
  sarif: async (findings, { root, version }) => [
    ['report.sarif', (await import('./formats/sarif.ts')).sarifJson(findings, root, version)],
  ],
  github: async (findings) => [['summary.md', (await import('./formats/github.ts')).jobSummary(findings)]],
  badge: async ({ result }) => [['badge.svg', (await import('./formats/badge.ts')).badgeSvg(result)]],
  itf: async ({ stories }) => {
    const { itfJson } = await import('./formats/itf.ts');
    return stories.flatMap((story): File[] => {
      const text = itfJson(story);
      return text === undefined ? [] : [[`${story.folder}/trace.itf.json`, text]];
    });
  },
  json: async () => [],
  markdown: async () => [],
};

/** The files of these formats: path within the report, and text. */
export async function reporterFiles(
  names: readonly ReporterName[],
  findings: Findings,
  around: Surroundings,
): Promise<ReadonlyMap<string, string>> {
  return new Map((await Promise.all(names.map((name) => reporters[name](findings, around)))).flat());
}
