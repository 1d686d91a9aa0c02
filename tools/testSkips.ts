import { appendFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter, TestCase } from 'vitest/node';

/** `npm test` runs the everyday tests, and `npm run test:long` the others. */
type Half = 'everyday' | 'long';

const elsewhere: Record<Half, string> = {
  everyday: 'are long, and run in `npm run test:long` and in CI',
  long: 'run in `npm test`',
};

function halfOf({ project, tags }: TestCase): Half {
  return project.name === 'long' || tags.includes('long') ? 'long' : 'everyday';
}

/** The summary of CI names so many failed tests, each with so many characters of its error, and as many of the difference. */
const MOST_NAMED = 20;
const ERROR_LENGTH = 200;

function failureLine(test: TestCase): string {
  const { message = '', diff = '' } = test.result().errors?.[0] ?? {};
  const differences = stripVTControlCharacters(diff).match(/^[+-] .*/gm) ?? [];
  const error = [message.slice(0, ERROR_LENGTH), ...differences].join(' ').replace(/\s+/g, ' ');
  return `failed: ${test.module.relativeModuleId} > ${test.fullName}: ${error.slice(0, 2 * ERROR_LENGTH)}\n`;
}

/** Says where the skipped tests run. In a stage of CI, it also names those that neither half runs, and adds to the summary. */
export function skipReporter(half: Half): Reporter {
  return {
    onTestRunEnd(modules) {
      const testsThat = (state: 'passed' | 'failed' | 'skipped'): TestCase[] =>
        modules.flatMap(({ children }) => [...children.allTests(state)]);
      const skipped = testsThat('skipped');
      const unmet = skipped.filter((test) => halfOf(test) === half);
      const reasons = [`${skipped.length - unmet.length} ${elsewhere[half]}`];
      if (unmet.length > 0) {
        reasons.push(`${unmet.length} need \`.ci/run --all\`, a program of .ci/tools.txt, or a user other than root`);
      }
      const line = skipped.length > 0 ? `Of the skipped tests, ${reasons.join('; ')}.\n` : '';
      process.stdout.write(line);

      const notes = process.env.TABLETPROOF_CI_NOTES;
      if (notes === undefined) return;
      for (const test of unmet) process.stdout.write(`skipped: ${test.module.relativeModuleId} > ${test.fullName}\n`);
      // A log that is cut to its end must still tell which tests have failed.
      const failures = testsThat('failed').slice(0, MOST_NAMED).map(failureLine).join('');
      appendFileSync(
        notes,
        `tests: ${testsThat('passed').length} passed, ${testsThat('failed').length} failed\n${failures}${line}`,
      );
    },
  };
}
