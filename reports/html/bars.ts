import type { Subject } from '../../engine/index.ts';
import type { Cells } from '../story/comparison.ts';
import { counted } from '../text.ts';

/** The state of something during one column of a picture. The text says all; the colour only helps. */
export interface Bar {
  readonly text: string;
  readonly tone: 'good' | 'busy' | 'warn' | 'bad' | 'idle';
}

const tones: readonly (readonly [RegExp, Bar['tone']])[] = [
  [/dead|down|offline|error|timeout|unexpected|bad|refused|unreadable|out of step/i, 'bad'],
  [/leaving|decommission|pending|cancelled|expired|behind|committed|indefinite|restoring|incomplete/i, 'warn'],
  [/running|clone|initializing|snapshoting|uploading|writing|^(-?\d+)\/(?!\1 )\d+ free/i, 'busy'],
  [/^v\d+$|finished|intact|visible|listed|answered/i, 'good'],
];

/** A bar in the colour that its words suggest. */
export function bar(text: string): Bar {
  return { text, tone: tones.find(([words]) => words.test(text))?.[1] ?? 'idle' };
}

const labels: Readonly<Record<Subject, (cells: Cells) => readonly (string | false | undefined)[]>> = {
  backend: ({ State }) => [State],
  disk: ({ State, Medium, Used }) => [State === 'online' ? `${Medium} ${Used}` : State],
  slots: ({ AvailSlots, TotalSlots }) => [`${AvailSlots}/${TotalSlots} free`],
  score: ({ Score, Class }) => [Score, Class],
  table: ({ Rows, WriteQuorum, SchemaChange }) => [Rows && `rows: ${Rows}`, WriteQuorum, SchemaChange && 'altering'],
  tablet: ({ VisibleVersion, ScheduledWithoutTask }) => [`at v${VisibleVersion}`, ScheduledWithoutTask && 'held'],
  replica: ({ Version, Status, State, IsBad }) => [
    !Version?.startsWith('-') && `v${Version}`,
    State !== 'NORMAL' && State,
    IsBad ? 'bad' : Status !== 'OK' && State !== 'CLONE' && Status?.replace('VERSION_ERROR', 'behind'),
  ],
  task: ({ State, Priority, From, To }) => [State, To && `${From ?? ''}→${To}`, Priority],
  hint: () => ['listed'],
  cluster: ({ State, Interval }) => [`${State}${Interval ? `, interval ${Interval}` : ''}`],
  job: ({ State }) => [State],
  snapshot: ({ Volume }) => [`listed on ${Volume}`],
  folder: ({ State, Files }) => [`${counted(Files?.split(' ').length ?? 0, 'file')},`, State],
  data: ({ Count }) => [Count],
  catalog: ({ Members, Location }) => [Members ?? Location],
};

/** The cells of a row in a few letters. */
export function barOf(subject: Subject, cells: Cells | undefined): Bar | undefined {
  return cells && bar(labels[subject](cells).filter(Boolean).join(' '));
}
