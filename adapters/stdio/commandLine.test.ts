import { expect, it } from 'vitest';
import { simulateWindows } from '../testing/windows.ts';
import { UsageError } from '../usageError.ts';
import { argvOf } from './commandLine.ts';

it.each([
  [`python3 'my scheduler.py' --seed "1 2" a\\ b`, ['python3', 'my scheduler.py', '--seed', '1 2', 'a b']],
  ['./scheduler --only=*.yaml', ['./scheduler', '--only=*.yaml']],
])('%s is split as a shell would', (text, argv) => {
  expect(argvOf(text)).toEqual(argv);
});

it.each([
  ['a | b', "'|'"],
  ['a > b', "'>'"],
  ['a && b', "'&&'"],
  ['a $HOME', "'$HOME'"],
  ['a # b', "'#'"],
  [' ', 'must be followed by a command'],
])('%j needs a shell and is refused', (text, named) => {
  expect(() => argvOf(text)).toThrow(UsageError);
  expect(() => argvOf(text)).toThrow(named);
});

it.each([
  ['.\\build\\scheduler.exe out\\ -v', ['.\\build\\scheduler.exe', 'out\\', '-v']],
  ['"C:\\Program Files (x86)\\a.exe" "\\\\host\\a b\\"', ['C:\\Program Files (x86)\\a.exe', '\\\\host\\a b\\']],
])('%s keeps its backslashes on Windows', (text, argv) => {
  simulateWindows();
  expect(argvOf(text)).toEqual(argv);
});
