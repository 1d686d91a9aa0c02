import { tuneCompiler } from '../cli/compiling.ts';
import { runBench } from './program.ts';

tuneCompiler();
process.exitCode = await runBench(process.argv.slice(2), {
  stdout: process.stdout,
  stderr: process.stderr,
  env: process.env,
});
