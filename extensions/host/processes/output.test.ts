import { expect, test } from 'vitest';
import { lastLines } from './output.ts';

const frames = '    at one (a.js:1)\n'.repeat(20);

test.each([
  ['Java', `Exception in thread "main" DataCorruption: log corrupt\n${frames}\t... 5 more\n`],
  ['Node.js', `Error: log corrupt\n${frames}  code: 1,\n  errno: 2,\n  cause: 3\n}\n\nNode.js v20.1.0\n`],
])('the message above a stack trace of %s is kept', (_, output) => {
  expect(lastLines(output)).toMatch(/log corrupt$/);
});
