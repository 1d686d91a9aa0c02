#!/usr/bin/env node
import { endProcess, refuseExits } from '../adapters/module/exiting.ts';
import { endStrayChildren, exitDespiteStrayHandles } from '../adapters/module/strayHandles.ts';
import { redactError } from '../reports/redactor.ts';
import { tuneCompiler } from './compiling.ts';
import { exits } from './exits.ts';
import { isInterrupted } from './interrupt.ts';
import { takeStandardOutput } from './ownOutput.ts';
import { run } from './program.ts';

tuneCompiler();

const args = process.argv.slice(2);
const stdout = takeStandardOutput(args);

stdout.on('error', (error) => {
  if (error.code !== 'EPIPE') {
    process.stderr.write(`tabletproof: the output cannot be written: ${error.message}\n`);
    endProcess(exits.configuration);
  }
  // A reader that has seen enough closes the pipe. That ends an endless command; any other still owes its exit code.
  if (/^(?:watch|serve)/.test(args[0] ?? '')) endProcess();
});
process.on('exit', endStrayChildren);
// Node.js prints such an error itself, and not through the streams.
process.on('uncaughtExceptionMonitor', (error) => redactError(error));

refuseExits();

const code = await run(args, { stdout, stderr: process.stderr, env: process.env });
// Not process.exit(): a pipe may still hold output that has not been read.
process.exitCode = code;
if (!isInterrupted()) exitDespiteStrayHandles(code, stdout.flush);
