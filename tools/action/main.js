// @ts-check
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { argumentsOf, artifactOf, mistakesIn, parseInputs, reportOf } from './inputs.js';

// The logic of `action.yml`. With `check` it only checks the inputs, which needs no installation; with `run` it also runs the kit.

/** As in `cli/exits.ts`. Codes up to `changed` are verdicts. */
const exits = { changed: 3, usage: 64, internal: 70 };
/** So many of the last characters on standard error say why the kit gave no verdict. */
const REASON_LENGTH = 2_000;
const PROGRESS_LINES = /^\d+ s: .*\n/gm;
const program = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));

/** @returns {Promise<number>} the exit code of the step. */
async function main() {
  const inputs = parseInputs(process.env.INPUTS ?? '{}');
  const mistakes = mistakesIn(inputs);
  if (mistakes.length > 0) {
    reportErrors('wrong input', mistakes);
    return exits.usage;
  }
  if (process.argv[2] === 'check') return 0;
  // Set first, so that a run which is cancelled keeps its logs too.
  append('GITHUB_OUTPUT', `report=${reportOf(inputs)}`);
  append('GITHUB_OUTPUT', `artifact=${artifactOf(inputs, process.env.MATRIX_SUFFIX)}`);
  const { code, reason } = await runKit(argumentsOf(inputs));
  append('GITHUB_OUTPUT', `exit-code=${code}`);
  // For a verdict, the kit has written the summary and the annotations itself.
  if (code > exits.changed) reportErrors(`no verdict (exit code ${code})`, [reason]);
  return code === exits.changed && inputs['fail-on-change'] === 'false' ? 0 : code;
}

/**
 * @param {readonly string[]} words
 * @returns {Promise<{ code: number, reason: string }>}
 */
async function runKit(words) {
  const kit = spawn(process.execPath, [program, ...words], { stdio: ['ignore', 'inherit', 'pipe'] });
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => kit.kill('SIGINT'));
  let reason = '';
  kit.stderr.setEncoding('utf8').on('data', (text) => {
    process.stderr.write(text);
    reason = (reason + text).replace(PROGRESS_LINES, '').slice(-REASON_LENGTH);
  });
  const [code, signal] = await once(kit, 'close');
  return code === null ? { code: exits.internal, reason: `ended by ${signal}` } : { code, reason: reason.trim() };
}

/**
 * Messages may quote an input or a target, so annotations are escaped, and the summary shows them as code.
 * @param {string} title
 * @param {readonly string[]} messages
 */
function reportErrors(title, messages) {
  for (const message of messages)
    process.stderr.write(`::error title=${title}::${message.replace(/[%\r\n]/g, encodeURIComponent)}\n`);
  append('GITHUB_STEP_SUMMARY', `## tabletproof: ${title}\n\n${messages.join('\n').replace(/^/gm, '    ')}`);
}

/**
 * @param {string} variable names a file that the runner reads after the step.
 * @param {string} text
 */
function append(variable, text) {
  const file = process.env[variable];
  if (file) appendFileSync(file, `${text}\n`);
}

process.exitCode = await main();
