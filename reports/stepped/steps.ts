import { type Sent, startsFromImage, type Transcript } from '../../adapters/adapter.ts';
import type { TraceStep, Witness } from '../../engine/index.ts';
import { isFault } from '../../model/commands/kinds.ts';
import { type Pause, pointWords } from '../../model/commands/pause.ts';
import type { Command, Topology } from '../../model/scenario.ts';
import { narrate, narrateOutcome } from '../narrate.ts';
import { timeText } from '../story/events.ts';
import { counted, plain } from '../text.ts';

/** A command that asks every view sends hundreds of statements. Beyond so many, only those that have failed are told. */
const MOST_STATEMENTS = 8;

/** The steps of a scenario as a script of SQL. What no statement does stands in comments. */
export function scriptLines({ scenario, trace }: Witness, { statements }: Transcript): string[] {
  const steps = scenario.commands.flatMap((command, nth) => {
    const [startMs, sent = []] = [trace[nth - 1]?.nowMs ?? 0, statements[nth + 1]];
    return [
      '',
      `-- ${nth + 1}. [${timeText(startMs)}] ${plain(wordsFor(command, startMs))}`.trimEnd(),
      ...(command.do === 'pause' ? breakpointLines(command) : []),
      ...sentLines(sent),
      ...outcomeLines(trace[nth], sent),
    ];
  });
  return [`-- ${plain(clusterText(scenario.topology))}`, ...sentLines(statements[0] ?? []), ...steps];
}

function clusterText({ backends, sharedData }: Topology): string {
  if (sharedData !== undefined)
    return `A new shared-data cluster with ${counted(sharedData.computeNodes.length, 'compute node')}.`;
  const named = backends.map(({ name, disks }) => `${name} (${disks.map(({ medium }) => medium).join(', ')})`);
  return `A new shared-nothing cluster with these backends and disks: ${named.join(', ')}.`;
}

function wordsFor(command: Command, startMs: number): string {
  switch (command.do) {
    case 'statement':
      return '';
    case 'pause':
      return 'in a debugger that is attached to the leader:';
    case 'changeLeader':
      return `restart the frontend ${startsFromImage(startMs) ? 'after a checkpoint (ALTER SYSTEM CREATE IMAGE)' : 'without a checkpoint, or let a follower take over'}`;
    case 'beginLoad':
    case 'prepareLoad':
    case 'commitLoad':
    case 'abortLoad':
      return `by the transaction interface of stream load: ${narrate(command)}`;
    default:
      return `${isFault(command) ? 'on the machines: ' : ''}${narrate(command)}`;
  }
}

function breakpointLines(pause: Pause): string[] {
  const { seconds, skip = 0, times = 1, wait = 0 } = pause;
  return [
    `set a breakpoint ${pointWords(pause)}`,
    `let it suspend only its thread${skip === 0 ? '' : `, and ignore the first ${counted(skip, 'hit')}`}`,
    ...(wait === 0 ? [] : [`wait until it is hit, ${wait} s at most`]),
    ...(pause.meanwhile === 'repeat' ? ['after the hit, let the backend make the same call again'] : []),
    `go on with the next steps, and resume the thread ${seconds} s after the hit${times === 1 ? '' : `; do so for up to ${times} hits`}`,
  ].map((line) => `--    ${plain(line)}`);
}

function sentLines(sent: readonly Sent[]): string[] {
  const told = sent.filter(({ error }, nth) => nth < MOST_STATEMENTS || error !== undefined);
  return [
    ...told.flatMap(({ sql, error }) => [`${sql};`, ...(error === undefined ? [] : [`--    ERROR: ${plain(error)}`])]),
    ...(told.length < sent.length ? [`--    and ${counted(sent.length - told.length, 'more statement')}`] : []),
  ];
}

function outcomeLines(step: TraceStep | undefined, sent: readonly Sent[]): string[] {
  if (step === undefined) return ['--    no definite answer'];
  const isTold = step.outcome.kind === 'done' || sent.some(({ error }) => error !== undefined);
  return isTold ? [] : [`--    ${plain(narrateOutcome(step.outcome))}`];
}
