import type { Counterexample, TraceStep, Witness } from '../engine/index.ts';
import type { BackendSpec, Topology } from '../model/scenario.ts';
import type { SharedDataSpec } from '../model/snapshot/commands.ts';
import { bytesText } from '../model/util/words.ts';
import { listingBlocks } from './listing.ts';
import { narrate, narrateOutcome } from './narrate.ts';
import { eventsByStep, type Weigh } from './story/events.ts';
import { naming } from './story/names.ts';
import { raceLines, racesIn } from './story/races.ts';
import type { Style } from './style.ts';
import { clip, counted } from './text.ts';

/** Longest question or answer of a law that is told, in UTF-16 units. */
const VALUE_LENGTH = 500;

/** What happened step by step: the cluster at the start, then each command with what a client saw. */
export function traceBlocks(
  evidence: Counterexample['evidence'],
  style: Style,
  weigh: Weigh = () => 'usual',
): readonly string[] {
  if (evidence.form === 'law') return [evidence.calls.map((call) => callLine(call, style)).join('\n')];
  const { topology, commands } = evidence.scenario;
  const steps = toldSteps(evidence).map((step, nth) => abridged(step, nth + 1, style.changes, weigh));
  const races = racesIn(evidence).map(
    (race) =>
      `Timeline:\n\n${raceLines(race)
        .map((line) => `- ${style.text(line)}`)
        .join('\n')}`,
  );
  return [`At the start: ${topologyLine(topology, style)}.`, stepsOf(commands, steps, style), ...races];
}

/** The steps of a witness; where it has a timeline, with the events and names of that. */
export function toldSteps({ trace, timeline }: Witness): readonly TraceStep[] {
  const events = eventsByStep(timeline);
  const named = naming(timeline?.aliases ?? []);
  return trace.map(({ outcome, changes, ...step }, nth) => ({
    ...step,
    outcome: 'message' in outcome ? { ...outcome, message: named(outcome.message) } : outcome,
    changes: events.get(nth + 1) ?? changes,
  }));
}

function callLine(
  { law, args, answer }: { law: string; args: readonly unknown[]; answer: unknown },
  { text }: Style,
): string {
  const question = `${law}(${args.map(valueText).join(', ')})`;
  return `- ${text(clip(question, VALUE_LENGTH))} answers ${text(clip(valueText(answer), VALUE_LENGTH))}`;
}

function valueText(value: unknown): string {
  return JSON.stringify(value) ?? 'nothing';
}

/** The cluster at the start, in words. */
export function topologyLine({ backends, sharedData }: Topology, { text }: Style): string {
  if (sharedData !== undefined) return text(sharedDataLine(sharedData));
  const described = backends.map(({ name, disks }) => `${name} (${disks.map(diskText).join(', ')})`);
  return `${counted(backends.length, 'backend')}: ${text(described.join(', '))}`;
}

/** A disk that begins fuller than the others is often why anything moves. */
function diskText({ medium, usedBytes = 0, totalBytes }: BackendSpec['disks'][number]): string {
  const disk = `${bytesText(totalBytes)} ${medium}`;
  return usedBytes === 0 || totalBytes === 0 ? disk : `${disk} ${Math.round((100 * usedBytes) / totalBytes)} % full`;
}

/** The first volume is the default one, the first FE the leader. */
function sharedDataLine({ volumes, frontends, computeNodes, neighbour }: SharedDataSpec): string {
  const places = volumes.map(({ name, location }) => `${name} at ${location}`);
  return [
    `shared data, ${counted(volumes.length, 'volume')}: ${places.join(', ')}`,
    `${counted(frontends.length, 'FE')}: ${frontends.join(', ')}`,
    `${counted(computeNodes.length, 'CN')}: ${computeNodes.join(', ') || 'none'}`,
    ...(neighbour === true ? ['another cluster has a snapshot on the first volume'] : []),
  ].join('; ');
}

/** The steps as they were seen; where a target broke off, the commands that were still to come. */
function stepsOf(commands: readonly TraceStep['command'][], trace: readonly TraceStep[], style: Style): string {
  return commands
    .map((command, nth) => {
      const step = trace[nth];
      const head = `${nth + 1}. ${style.text(narrate(command))}`;
      return step === undefined
        ? head
        : `${head}: ${stepText(step, style)}${listed(step, style, `${nth + 1}. `.length)}`;
    })
    .join('\n');
}

function stepText({ outcome, nowMs, changes }: TraceStep, { text, strong }: Style): string {
  const told = changes.map((change) => `\n   - ${text(change)}`);
  return `${strong(text(narrateOutcome(outcome)))} (at ${nowMs / 1000} s)${told.join('')}`;
}

/**
 * A step with at most so many changes beside the essential ones. Unrelated changes are left out first, and then the middle, since the
 * end of a long wait has its outcome.
 */
export function abridged(step: TraceStep, number: number, most: number, weigh: Weigh): TraceStep {
  if (step.changes.length <= most) return step;
  const all = step.changes.map((change, nth) => ({ change, nth, weight: weigh(change, number) }));
  const usual = all.filter(({ weight }) => weight === 'usual');
  const ends = new Set(usual.toSpliced(Math.ceil(most / 2), Math.max(0, usual.length - most)));
  const kept = all.filter((each) => each.weight === 'essential' || ends.has(each));
  const gap = (end: number, before = -1, then = '') =>
    end - before > 1 ? [`and ${counted(end - before - 1, 'change')} more${then}`] : [];
  const told = kept.flatMap(({ change, nth }, at) => [...gap(nth, kept[at - 1]?.nth, ', then'), change]);
  return { ...step, changes: [...told, ...gap(all.length, kept.at(-1)?.nth)] };
}

/** The rows that a target has listed, set in as far as the text of the step. */
function listed({ outcome }: TraceStep, { text }: Style, indent: number): string {
  if (outcome.kind !== 'listed') return '';
  const blocks = listingBlocks(outcome.results, text);
  return (
    blocks.map((block) => `\n\n${block.replace(/^/gm, ' '.repeat(indent))}`).join('') + (blocks.length > 0 ? '\n' : '')
  );
}
