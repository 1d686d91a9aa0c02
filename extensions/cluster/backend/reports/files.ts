import { jsonText } from '../../../../fixtures/write.ts';
import { annotation, type JobReport } from '../../../../reports/formats/github.ts';
import { forCdata, junitText, newJunit } from '../../../../reports/formats/junit.ts';
import { command } from '../../../../reports/html/finding.ts';
import { folded, html, type Markup, table } from '../../../../reports/html/markup.ts';
import { pageOf } from '../../../../reports/html/page.ts';
import { codeBlock, markdown, markdownTable, plain } from '../../../../reports/text.ts';
import type { BackendFixture } from '../fixture.ts';
import type { BackendReport, Told } from './report.ts';
import { stepHeads } from './steps.ts';

const tones = { conforms: 'good', violates: 'bad', unknown: 'warn' } as const;

/** The heads of {@link propertyRows}. */
export const propertyHeads = ['property', 'verdict', 'cases', 'promise'];

/** A row for each property. */
export function propertyRows({ report }: BackendReport): readonly (readonly string[])[] {
  return report.properties.map(({ id, verdict, tolerated, exercised, title }) => [
    id,
    tolerated ? 'known bug' : verdict,
    String(exercised),
    title,
  ]);
}

/** The files of a report on backends: path within its folder, and text. */
export function backendFiles(all: BackendReport): ReadonlyMap<string, string> {
  return new Map([
    ['report.json', jsonText(all.report)],
    ['report.md', reportMarkdown(all)],
    ['report.html', page(all)],
    ['junit.xml', junit(all)],
    ...all.told.flatMap((each) => [
      [`${each.folder}/fixture.json`, jsonText(fixtureOf(each))] as const,
      [`${each.folder}/trace.md`, `${findingMarkdown(each)}\n`] as const,
    ]),
  ]);
}

/** The report for GitHub Actions. */
export function backendJobReport(all: BackendReport): JobReport {
  const violations = all.told.filter(({ standing }) => standing === 'violation');
  const annotations = violations.map((each) => annotation('error', { title: plain(each.heading) }, findingText(each)));
  return { annotations, summary: reportMarkdown(all) };
}

/** A finding as plain text. */
export function findingText({ heading, expected, finding, about, rows, command: line }: Told): string {
  const steps = rows.map(([nth, operation, answer]) => `${nth}. ${operation}${answer && ` -> ${answer}`}`);
  const lines = [`expected: ${expected}`, ...`seen: ${finding.message}`.split('\n'), about, ...steps, line];
  return [plain(heading), ...lines.map((each) => `  ${plain(each)}`)].join('\n');
}

function fixtureOf({ finding: { property, kind, sequences } }: Told): BackendFixture {
  return { kind: 'tabletproof-backend-fixture', version: 1, title: kind, found: { property, kind }, sequences };
}

function reportMarkdown(all: BackendReport): string {
  const head = [`# ${markdown(all.report.target)}: ${markdown(all.verdict)}`, markdown(all.extent)];
  return `${[...head, markdownTable(propertyHeads, propertyRows(all)), ...all.told.map(findingMarkdown)].join('\n\n')}\n`;
}

function findingMarkdown({ heading, expected, finding, about, rows, command: line }: Told): string {
  return [
    `## ${markdown(heading)}`,
    `Expected: ${expected}. Seen:`,
    codeBlock(
      'text',
      finding.message.split('\n').map((each) => plain(each)),
    ),
    about,
    ...(rows.length > 0
      ? [
          markdownTable(
            stepHeads,
            rows.map((row) => row.map(markdown)),
          ),
        ]
      : []),
    codeBlock('sh', [line]),
  ].join('\n\n');
}

function page(all: BackendReport): string {
  const { report, verdict, extent, told } = all;
  return pageOf(
    `${report.verdict}: ${plain(report.target)}`,
    html`<header class="claim ${tones[report.verdict]}"><h1>${verdict}</h1><p>${report.target}. ${extent}</p></header>
    <main>${told.map(section)}<section><h2>Properties</h2>${table('Properties', propertyHeads, propertyRows(all))}</section></main>`,
  );
}

function section({ heading, standing, expected, finding, about, rows, command: line }: Told): Markup {
  const [seen, ...log] = finding.message.split('\n');
  const steps = rows.length > 0 && table('Steps', stepHeads, rows);
  return html`<section class="finding"><h2>${heading}</h2>
    <div class="pair"><p class="claim good"><b>Expected</b>${expected}</p><p class="claim bad"><b>Seen</b>${seen}</p></div>
    ${log.length > 0 && html`<pre>${log.join('\n')}</pre>`}<p>${about}</p>${standing === 'violation' ? steps : steps && folded('Steps', steps)}
    ${command({ purpose: 'See it again', line })}</section>`;
}

function junit({ report, told }: BackendReport): string {
  const builder = newJunit();
  const suite = builder.testSuite().name('backend');
  for (const { id, title, verdict, tolerated, reason = '' } of report.properties) {
    const testCase = suite.testCase().className('tabletproof.backend').name(`${id}: ${title}`);
    const text = forCdata(
      told
        .filter(({ finding }) => finding.property === id)
        .map(findingText)
        .join('\n\n'),
    );
    if (tolerated) testCase.skipped().standardOutput(text);
    else if (verdict === 'fail') testCase.failure(plain(reason), 'violation').stacktrace(text);
    else if (verdict !== 'pass') testCase.error(plain(reason), verdict);
  }
  return junitText(builder);
}
