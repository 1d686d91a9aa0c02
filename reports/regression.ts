import { type NamedTarget, needsPermission } from './namedTarget.ts';

/** Names the one target that tests may harm. It is set by whoever runs them, so that no file carries the permission. */
export const PERMISSION_VARIABLE = 'TABLETPROOF_ALLOW_DESTRUCTIVE';

/** What a test says of its target. One with its own kind of case has no profile. */
export type TestedTarget = Omit<NamedTarget, 'profile'> & { readonly profile?: string };

/** What a replay of a running system may take, in milliseconds. */
const TIMEOUT_MS = 600_000;

/**
 * `regression.test.ts`: a test for vitest that stays beside its file and fails as long as the target has the bug.
 *
 * @param name what the test is called; may be untrusted.
 * @param file the file that it replays, beside it.
 * @param named the target that showed the bug; undefined when it has no name. The test fails then until it is given an adapter.
 */
export function regressionTest(
  name: string,
  file: 'fixture.json' | 'law.json',
  named: TestedTarget | undefined,
): string {
  return named === undefined ? testOfAdapter(name, file) : testOfTarget(name, file, named);
}

function testOfTarget(name: string, file: string, named: TestedTarget): string {
  const { profile, tune, faults, customProperties } = named;
  const treatment = Object.entries({ profile, tune, faults, customProperties }).flatMap(([option, value]) =>
    value === undefined ? [] : [`  ${option}: ${literal(value)},\n`],
  );
  const warning = needsPermission(named)
    ? `// The test injects faults there. It fails without connecting unless ${PERMISSION_VARIABLE} names this target.\n`
    : '';
  return `import { replayOn } from 'tabletproof';
import { expect, test } from 'vitest';

// The system that showed the bug, as \`tabletproof replay --target\` names it, and how it is treated.
${warning}const target = ${literal(named.target)};
const options = {${treatment.length === 0 ? '' : '\n'}${treatment.join('')}} as const;

test(${literal(name)}, async () => {
  const result = await replayOn(new URL('./${file}', import.meta.url), target, options);
  expect(result, result.reason).toMatchObject({ verdict: 'pass', failures: [] });
}, ${TIMEOUT_MS});
`;
}

function testOfAdapter(name: string, file: string): string {
  return `import { type Adapter, executeFixture } from 'tabletproof';
import { expect, test } from 'vitest';

// The system that showed the bug has no name that this file could use: import its adapter and return it here.
async function adapter(): Promise<Adapter> {
  throw new Error('regression.test.ts does not say yet which adapter to check');
}

test(${literal(name)}, async () => {
  const result = await executeFixture(new URL('./${file}', import.meta.url), await adapter());
  expect(result, result.reason).toMatchObject({ verdict: 'pass', failures: [] });
}, ${TIMEOUT_MS});
`;
}

/** A value of TypeScript; JSON escapes quotes and line breaks, and the rest cannot end a string. */
function literal(value: string | boolean): string {
  return JSON.stringify(value).replace(/[\u2028\u2029]/g, (mark) => (mark === '\u2028' ? '\\u2028' : '\\u2029'));
}
