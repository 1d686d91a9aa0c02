import type { Counterexample, LastingHarm, WithDefaultTimings } from '../../engine/index.ts';
import { counted } from '../text.ts';

/** For example `stuck: 21 min after the faults have ended, a query of t1 fails`. */
export function lastingHarmText({ level, waitedSeconds, symptoms, hasUnavoidable, startedFrom }: LastingHarm): string {
  if (waitedSeconds === 0) return `${level}: ${symptoms.join('; ')}`;
  const well = hasUnavoidable
    ? 'nothing is wrong but what these faults do to any system'
    : 'all rows are there, the cluster is healthy and accepts writes';
  const since = startedFrom === undefined ? 'the faults have ended' : `a start from the ${startedFrom}`;
  const open =
    symptoms.length === 0 ? '; what else the difference does was not measured' : '; later it answers as usual';
  return `${level}: ${durationText(waitedSeconds)} after ${since}, ${symptoms.join('; ') || well}${level === 'latent' ? open : ''}`;
}

/** Whether a finding needs the kit's shorter intervals. */
export function timingsText({ tries, scenario, wasUnchecked }: WithDefaultTimings): string {
  if (wasUnchecked)
    return `may show with StarRocks' default timings too: in ${counted(tries, 'run')} with them, the property had nothing to check`;
  if (scenario === undefined)
    return `did not show with StarRocks' default timings, in ${counted(tries, 'run')} with longer and longer waits`;
  const seconds = scenario.commands.reduce((sum, command) => sum + (command.do === 'advance' ? command.seconds : 0), 0);
  return `shows with StarRocks' default timings too${seconds === 0 ? '' : `, with waits of ${durationText(seconds)} in all`}`;
}

/** What was measured of a finding, as labels and texts. */
export function measuredOf({
  harm,
  withDefaultTimings,
}: Pick<Counterexample, 'harm' | 'withDefaultTimings'>): readonly (readonly [label: string, text: string])[] {
  return [
    ...(harm === undefined ? [] : [['harm', lastingHarmText(harm)] as const]),
    ...(withDefaultTimings === undefined ? [] : [['timings', timingsText(withDefaultTimings)] as const]),
  ];
}

/** The harm of a finding that is only named, as ` (stuck)`; nothing if it has healed or was not measured. */
export function harmNote({ harm }: Pick<Counterexample, 'harm'>): string {
  return harm === undefined || harm.level === 'healed' ? '' : ` (${harm.level})`;
}

function durationText(seconds: number): string {
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}
