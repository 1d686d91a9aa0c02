import { expect, test } from 'vitest';
import { causeOfEnd, exceptionsIn } from './logs.ts';

const entry = (time: string, text: string, thrown?: string, place = 'a.B.c(B.java:1)'): string =>
  `2026-01-01 ${time} WARN (scheduler|7) [B.c():1] ${text}\n${thrown === undefined ? '' : `${thrown}\n\tat ${place}\n`}`;
const at = (time: string): number => Date.parse(`2026-01-01T${time}Z`);

test('the exceptions of a time are told, each place once, without those that faults bring about', () => {
  const log = [
    'using java version 17\n',
    entry('10:00:00.000Z', 'too early', 'java.lang.IllegalStateException', 'a.Early.c(Early.java:1)'),
    entry('10:00:11.000Z', 'first', 'java.lang.NullPointerException'),
    entry('10:00:12.000Z', 'only a warning'),
    entry(
      '10:00:13.000Z',
      'a backend is down',
      'org.apache.thrift.TException: java.net.ConnectException: refused',
      'a.Down.c()',
    ),
    entry('18:00:14.000+08:00', 'again', 'java.lang.NullPointerException'),
    entry('10:00:15.000Z', 'another', 'java.lang.ArithmeticException: / by zero', 'a.D.e(D.java:2)'),
    entry('10:00:30.000Z', 'too late', 'java.lang.Error', 'a.Late.c(Late.java:1)'),
  ].join('');
  expect(exceptionsIn(log, at('10:00:10'), at('10:00:20'))).toEqual([
    expect.stringMatching(/again\njava.lang.NullPointerException\n {2}at a.B.c/),
    expect.stringMatching(/another\njava.lang.ArithmeticException/),
  ]);
});

test.each([
  [
    'exit code 1',
    'Error occurred\nCould not reserve enough space for object heap\n',
    /run out of memory.*Could not reserve/,
  ],
  ['SIGKILL', entry('10:00:00.000Z', 'all is well'), /killed .* lack of memory/],
  ['exit code 255', 'Error: JDK 11 is not supported\n', /ended \(exit code 255\).*\nError: JDK 11/],
  ['exit code 255', entry('10:00:00.000Z', 'start failed', 'java.net.BindException: in use'), /BindException: in use/],
  [
    'exit code 255',
    entry('10:00:00.000Z', 'the disk is full').replace('WARN', 'ERROR') +
      entry('10:00:01.000Z', 'start failed', 'InvalidMetaDirException: null'),
    /the disk is full.*InvalidMetaDirException/s,
  ],
])('an end by %s after %j is told by its cause', (how, log, cause) => {
  expect(causeOfEnd(how, log)).toMatch(cause);
});
