import { createRequire } from 'node:module';
import type { Builder, TestCase } from 'junit-report-builder';
import { version as kit } from '../version.ts';
import type { CheckView, ReportView } from '../view.ts';

/** `junit.xml`: a test case for each check. */
export function junitXml({ suites }: ReportView): string {
  // Loaders disagree on what the default export of this CommonJS package is.
  const junit: Builder = createRequire(import.meta.url)('junit-report-builder');
  const builder = junit.newBuilder().name('tabletproof');
  for (const { name, className = `tabletproof.${name}`, properties = {}, checks } of suites) {
    const suite = builder.testSuite().name(name);
    for (const [key, value] of Object.entries({ ...properties, kit })) suite.property(key, value);
    for (const check of checks) conclude(suite.testCase().className(className).name(check.name), check);
  }
  // The schema of Jenkins has no count of skipped tests at the root.
  return `${builder.build().replace(/(<testsuites [^>]*) skipped="\d+"/, '$1')}\n`;
}

function conclude(testCase: TestCase, check: CheckView): void {
  if (check.output) testCase.standardOutput(forCdata(check.output));
  if (check.status === 'skipped') testCase.skipped();
  if (check.status === 'error') testCase.error(check.message, check.type);
  if (check.status === 'failed') testCase.failure(check.message, check.type).stacktrace(forCdata(check.details));
}

/** The library escapes only the first end of a CDATA section in a text. */
function forCdata(text: string): string {
  return text.replaceAll(']]>', ']] >');
}
