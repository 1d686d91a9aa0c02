import { readFileSync } from 'node:fs';
import { runScriptOn } from '../../extensions/cluster/local/scripts.ts';
import { scriptIn } from './script.ts';

/**
 * Runs the script of a bug report on a new cluster of any release: `runScript.ts FOLDER REPORT`.
 * It ends as the script does: with 1 if the bug shows, with 0 if not, and with 2 if it could not tell.
 */

try {
  const [folder, report] = process.argv.slice(2);
  if (folder === undefined || report === undefined) throw new Error('usage: runScript.ts FOLDER REPORT');
  const script = scriptIn(readFileSync(report, 'utf8'));
  if (script === undefined) throw new Error(`${report} has no script`);
  const { topology } = script;
  const ended = await runScriptOn({ folder, topology, frontends: 1, timings: 'simulated', cloneMs: 0 }, script);
  if (typeof ended === 'string') throw new Error(`the script was not run: ${ended}`);
  process.stdout.write(ended.output);
  process.exitCode = ended.exitCode ?? 2;
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 2;
}
