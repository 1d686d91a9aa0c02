import { narrate } from '../narrate.ts';
import { type Comparison, differenceText, differs } from './comparison.ts';
import type { ComparedFrame, Course } from './course.ts';
import { isEventOf, timeText, type Weigh } from './events.ts';
import { bearsOn, mostRelevant, type Topic } from './relevance.ts';

/** What differs where target and reference part, the most telling first. */
export function firstDifferences({ parting }: Course, topic: Topic): readonly Comparison[] {
  return mostRelevant(parting?.comparisons.filter(differs) ?? [], topic, 2);
}

/** Where target and reference part and how, in a sentence; undefined when they do not. */
export function partingText(course: Course, topic: Topic): string | undefined {
  const { parting } = course;
  if (parting === undefined) return undefined;
  const place =
    parting.step === 0
      ? 'At the start'
      : `Step ${parting.step} (${timeText(parting.atMs)}), ${occasionOf(course, parting)}`;
  return `${place}: ${firstDifferences(course, topic).map(differenceText).join('; ')}.`;
}

/** What has just happened on both sides: a command, or within a wait, a task or job that changed its state. */
export function occasionOf(course: Course, frame: ComparedFrame): string {
  const command = course.seen.scenario.commands[frame.step - 1];
  if (command === undefined) return 'at the start';
  if (command.do !== 'advance') return `on "${narrate(command)}"`;
  const moved = movedIn(course, frame);
  return moved === undefined ? 'while time passes' : `when ${moved.name} becomes ${moved.seen?.State}`;
}

function movedIn({ frames }: Course, frame: ComparedFrame): Comparison | undefined {
  const before = frames[frames.indexOf(frame) - 1]?.rows;
  return frame.comparisons.find(
    ({ subject, name, seen: cells, expected }) =>
      ['task', 'job', 'backend'].includes(subject) &&
      cells?.State === expected?.State &&
      cells?.State !== before?.get(name)?.cells.State,
  );
}

/** Weighs the changes of the steps: the first difference and its occasion are essential, and load scores matter only where they are the topic. */
export function weighing(course: Course | undefined, topic: Topic): Weigh {
  const parting = course?.parting;
  if (course === undefined || parting === undefined) return () => 'usual';
  const essential = [...firstDifferences(course, topic), movedIn(course, parting) ?? []].flat();
  const unrelated = parting.comparisons.filter((row) => row.subject === 'score' && !bearsOn(row, topic));
  return (change, step) => {
    if (step === parting.step && essential.some(({ name }) => isEventOf(change, name, parting.atMs)))
      return 'essential';
    return unrelated.some(({ name }) => isEventOf(change, name)) ? 'unrelated' : 'usual';
  };
}

/** What a reader must know before taking a difference for a bug. */
export const partingCaveat = 'The reference is one of many correct systems, so a difference alone is no violation.';
