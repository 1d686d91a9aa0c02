import { forCdata, junitText, newJunit } from '../../../reports/formats/junit.ts';
import { plain } from '../../../reports/text.ts';
import { type ComparisonResult, isUnchecked } from '../index.ts';
import type { Entry } from './entries.ts';
import { entryText } from './plainText.ts';
import { scopeLines, verdictLine } from './words.ts';

/** `junit.xml`: a test case for the run, and one that fails for each change, with its severity as the type. */
export function comparisonJunit(result: ComparisonResult, entries: readonly Entry[]): string {
  const builder = newJunit();
  const suite = builder.testSuite().name('compare');
  const testCase = (name: string) => suite.testCase().className('tabletproof.compare').name(plain(name));
  const run = testCase('the builds were compared').standardOutput(
    forCdata(
      scopeLines(result)
        .map((line) => plain(line))
        .join('\n'),
    ),
  );
  if (result.reason !== undefined) run.error(plain(result.reason), 'unknown');
  if (isUnchecked(result)) testCase(verdictLine(result)).skipped();
  for (const entry of entries)
    testCase(entry.heading)
      .failure(plain(entry.sentence), entry.severity)
      .stacktrace(forCdata(entryText(entry, 'full')));
  return junitText(builder);
}
