import { createRequire } from 'node:module';
import type { Builder, TestCase } from 'junit-report-builder';
import { gateVerdict, type PropertyResult, subjectResults } from '../../engine/index.ts';
import { noteLines } from '../basis.ts';
import type { Findings } from '../findings.ts';
import { stackLines } from '../stacks.ts';
import { storyText } from '../story/plainText.ts';
import { subjectExtent } from '../subjects.ts';
import { toldVerdict, warningsOf } from '../summary.ts';
import { plain } from '../text.ts';

// Loaders disagree on what the default export of this CommonJS package is.
const junit: Builder = createRequire(import.meta.url)('junit-report-builder');

/** `junit.xml`: a test case for each property. What forbids a certificate is a failure or an error, never skipped. */
export function junitXml(findings: Findings): string {
  const { properties, target, profile, seed } = findings.result;
  const builder = newJunit();
  for (const name of new Set(properties.map(({ suite }) => suite))) {
    const suite = builder
      .testSuite()
      .name(name)
      .property('target', plain(target))
      .property('profile', profile)
      .property('seed', String(seed));
    for (const each of subjectResults(findings.result))
      suite.property(`subject.${each.subject}`, `${each.verdict} ${subjectExtent(each)}`.trim());
    for (const property of properties.filter((each) => each.suite === name)) {
      conclude(
        suite
          .testCase()
          .className(`tabletproof.${name}`)
          .name(plain(`${property.id}: ${property.title}`)),
        property,
        findings,
      );
    }
  }
  const warnings = warningsOf(findings.result).map((warning) => plain(warning));
  if (warnings.length > 0 && gateVerdict(findings.result) !== 'conforms') {
    builder
      .testSuite()
      .name('run')
      .testCase()
      .className('tabletproof')
      .name('the run')
      .error(warnings.join(' '), 'run');
  }
  return junitText(builder);
}

/** An empty report. */
export function newJunit(): Builder {
  return junit.newBuilder().name('tabletproof');
}

/** The text of a report. */
export function junitText(builder: Builder): string {
  // The schema of Jenkins has no count of skipped tests at the root.
  return `${builder.build().replace(/(<testsuites [^>]*) skipped="\d+"/, '$1')}\n`;
}

function conclude(testCase: TestCase, property: PropertyResult, { stories }: Findings): void {
  const verdict = toldVerdict(property);
  const reason = plain(property.reason ?? '');
  if (verdict === 'pass' || verdict === 'differs') {
    const notes = [
      ...noteLines({ properties: [property] }),
      ...(property.notes ?? []).flatMap(({ stacks }) => stackLines(stacks)),
    ];
    if (notes.length > 0) testCase.standardOutput(forCdata(notes.join('\n')));
    return;
  }
  if (verdict === 'fail') {
    const own = stories.filter(
      ({ counterexample }) => counterexample.property === property.id && counterexample.tolerated !== true,
    );
    testCase.failure(plain(own[0]?.seen ?? reason), 'violation').stacktrace(forCdata(own.map(storyText).join('\n\n')));
  } else if (property.level === 'must' && property.tolerated !== true && verdict !== 'unconfirmed')
    testCase.error(reason, verdict);
  else testCase.skipped().standardOutput(forCdata(`${verdict}: ${reason}`));
}

/** The library escapes only the first end of a CDATA section in a text. */
export function forCdata(text: string): string {
  return text.replaceAll(']]>', ']] >');
}
