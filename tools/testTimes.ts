import { appendFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { secondsOfChildren } from '../bench/processTree.ts';

// Finds the tests that cost the most. It counts processor time, since the time on the clock depends on what else is running.

declare module 'vitest' {
  interface TaskMeta {
    /** The processor time of a test or a file, with that of the programs which it started. `testSetup.ts` measures it. */
    processorSeconds?: number;
  }
}

const FILES_SHOWN = 15;

/** The processor time that this process has used so far. On Linux, it includes the child processes that have ended. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + secondsOfChildren();
}

function secondsOf(task: TestModule | TestCase): number {
  return task.meta().processorSeconds ?? 0;
}

function slowestFirst<Task extends TestModule | TestCase>(tasks: Iterable<Task>): Task[] {
  return [...tasks].sort((one, other) => secondsOf(other) - secondsOf(one));
}

function lineOf(task: TestModule | TestCase, name: string): string {
  return `${secondsOf(task).toFixed(1).padStart(7)} s  ${name}\n`;
}

/**
 * Prints the slowest files at the end of a run, also in the summary of `.ci/run`.
 * If `TABLETPROOF_TEST_TIMES` names a file, the time of every test is added to that file.
 */
export const timeReporter: Reporter = {
  onTestModuleEnd(module) {
    const path = process.env.TABLETPROOF_TEST_TIMES;
    if (path === undefined) return;
    const tests = slowestFirst(module.children.allTests('passed'));
    const lines = tests.map((test) => `    ${lineOf(test, test.fullName.replaceAll('\n', ' '))}`);
    appendFileSync(path, lineOf(module, module.relativeModuleId) + lines.join(''));
  },

  onTestRunEnd(modules) {
    const total = modules.reduce((sum, module) => sum + secondsOf(module), 0);
    const slowest = slowestFirst(modules).slice(0, FILES_SHOWN);
    const lines = slowest.map((module) => lineOf(module, module.relativeModuleId));
    const text = `The test files used ${total.toFixed(0)} s of processor time. The slowest were:\n${lines.join('')}`;
    process.stdout.write(text);
    const notes = process.env.TABLETPROOF_CI_NOTES;
    if (notes !== undefined) appendFileSync(notes, text);
  },
};
