#!/usr/bin/env node
import { tuneCompiler } from './compiling.ts';
import { run } from './program.ts';
import { exitDespiteStrayHandles } from './strayHandles.ts';

tuneCompiler();

// A reader that has seen enough closes the pipe; that is no failure of ours.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

// Not process.exit(): a pipe may still hold output that has not been read.
process.exitCode = await run(process.argv.slice(2), {
  stdout: process.stdout,
  stderr: process.stderr,
  env: process.env,
});
exitDespiteStrayHandles();
