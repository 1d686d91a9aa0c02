import { expect, test } from 'vitest';
import { lastLines } from './output.ts';

const goStack = 'go.etcd.io/etcd/server.New(0xc0, 0x1)\n\t/src/server.go:431 +0x3e5\n'.repeat(12);

test.each([
  [
    `recovering\npanic: no snapshot file\n\ngoroutine 1 [running]:\n${goStack}created by main.main\n\t/src/main.go:9\n`,
    'panic: no snapshot file',
  ],
  [
    `undefined:1\n{"v":"${'x9'.repeat(400)}\n    ^\n\nSyntaxError: Unterminated string\n    at parse (a.js:1)\n\nNode.js v20.0.0\n`,
    'SyntaxError: Unterminated string',
  ],
  [`cannot parse "${'x9'.repeat(400)}"\n`, 'cannot parse "…"'],
  ['bad header \0\0a\ufffd\u0007\ufffd in log\n', 'bad header … in log'],
  ['no such mark\nno such mark\n', 'no such mark'],
  ['cp: cannot stat a\nthe backup has failed\n', 'cp: cannot stat a | the backup has failed'],
])('the last words of a program have its error, and neither frames nor data (%#)', (output, quoted) => {
  expect(lastLines(output)).toBe(`: ${quoted}`);
});
