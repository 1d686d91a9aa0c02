import type { Fixture } from '../../../../fixtures/documents.ts';
import { definitionOf } from '../../../../model/commands/definitions.ts';
import { lastingHarmText } from '../../../../reports/story/harm.ts';
import { capitalized, codeBlock, markdown, plain } from '../../../../reports/text.ts';
import type { ScriptRun } from '../../local/supervisor/orders.ts';
import type { StagedRun } from '../stage.ts';
import type { BugScript } from './script.ts';

/** A finding that a real cluster has shown. */
export interface Confirmed {
  readonly fixture: Fixture;
  readonly version: string;
  /** What was seen. */
  readonly reason: string;
  readonly run: StagedRun;
  /** The lines that the kit had added to `fe.conf` and `be.conf`. */
  readonly settings: { readonly fe: readonly string[]; readonly be: readonly string[] };
  /** The script and what came of it on another new cluster, or why there is none. */
  readonly script: (BugScript & ScriptRun) | string;
}

/** What has come of the script, as the rest of a sentence about it. */
export function scriptText(script: Confirmed['script']): string {
  if (typeof script === 'string') return `was not run: ${script}`;
  if (!script.isChecking) return 'was run on a new cluster; it only prints the answers';
  return `was run on a new cluster, and ${script.exitCode === 1 ? 'showed' : 'did not show'} the bug`;
}

/** The steps of a run, one line each. */
export function stagedStepLines(steps: StagedRun['remedies']): readonly string[] {
  return steps
    .filter(({ command }) => command.do !== 'advance' || command.seconds > 0)
    .map(({ command, outcome }, nth) => {
      const said =
        'message' in outcome ? `: ${outcome.message}` : outcome.kind === 'loaded' ? `: ${outcome.status}` : '';
      return plain(`${nth + 1}. ${definitionOf(command.do).words(command)}${said}`, 300);
    });
}

/** A report with the headings of StarRocks' template for bugs. */
export function confirmedReport(confirmed: Confirmed): string {
  const { fixture, version, reason, run, settings, script } = confirmed;
  const remedies = run.remedies.map(({ command }) => definitionOf(command.do).words(command));
  const blocks = [
    `# ${markdown(fixture.id)}`,
    '## Steps to reproduce',
    codeBlock('text', stagedStepLines(run.steps)),
    ...(typeof script === 'string' ? [`A script ${markdown(scriptText(script))}.`] : scriptBlocks(fixture, script)),
    '## Expected behavior',
    `${markdown(capitalized(fixture.title))}.`,
    '## Real behavior',
    codeBlock('text', [plain(reason, 1_000)]),
    `Afterwards: ${markdown(remedies.join('; '))}.`,
    codeBlock('text', [plain(lastingHarmText(run.harm), 2_000)]),
    '## StarRocks version',
    `${markdown(version)}, with real backends. These settings shorten the waits, and switch off statistics and profiling:`,
    codeBlock('properties', ['# fe.conf', ...settings.fe, '', '# be.conf', ...settings.be]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function scriptBlocks({ scenario }: Fixture, script: BugScript & ScriptRun): readonly string[] {
  const backends = scenario.topology.backends.map(({ disks }) => disks.map(({ medium }) => medium).join('+'));
  const spares =
    script.spares === 0 ? '' : ' `SPARE1` and so on are the addresses of backends that run, and have not been added.';
  const remote = script.text.includes('on_host')
    ? ' It reaches the nodes by `$RSH`, as root, and finds `fe` and `be` in `$STARROCKS`.'
    : '';
  return [
    `This script **destroys data**. It needs a new cluster with one frontend, whose address is \`FE\`, and a backend for each of these disks: ${backends.join(', ')}.${spares}${remote}`,
    codeBlock('bash', script.text.trimEnd().split('\n')),
    `It ${scriptText(script)}:`,
    codeBlock(
      'text',
      script.output
        .trimEnd()
        .split('\n')
        .map((line) => plain(line, 400)),
    ),
  ];
}
