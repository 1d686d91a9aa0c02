import { closed, type Fitting, integer, listOf, matching, record, text } from '../../../../model/util/schema.ts';
import { TargetError } from '../../../adapter.ts';
import { isRunning } from '../../../processes.ts';
import { type Manifest, type ManifestPlace, manifestFor, otherOwnerOf } from '../manifest.ts';
import type { Change } from './notes.ts';
import { type Duty, dutiesOf } from './putBack.ts';

// Version 0.1.0 kept what must be undone in the user's state folder. Its files are read and removed here, and never written.

interface TunedItem {
  readonly name: string;
  readonly before: string;
  readonly set: string;
  /** What it is still if the run was killed before it could set it. */
  readonly previous: string;
}

const value = text(200);
const change = { name: matching('^\\w{1,100}$'), before: value, set: value };
const owner = integer({ minimum: 1 });

const tunedForm = record({ process: owner, items: listOf(closed<TunedItem>({ ...change, previous: value })) });
const backendsForm = record({
  process: owner,
  changes: listOf(record({ backendId: matching('^\\d{1,20}$'), ...change })),
});
const runsForm = listOf(record({ process: owner, prefix: value }));

/** What the files of a target say. */
export interface Former {
  /** What runs that are over have left. A file is removed when all that it names is undone. */
  readonly duties: readonly Duty[];
  /** The prefixes of the runs that were killed on this machine. */
  readonly killed: readonly string[];
  /** The process that has the target tuned and still runs, in words. */
  readonly tuner?: string | undefined;
  /** Why the files cannot be read. It is not thrown, because what the cluster has noted must be undone first. */
  readonly failure?: TargetError;
}

/** Reads the files, if there is a folder. */
export function readFormer(place: ManifestPlace | undefined): Former {
  if (place === undefined) return { duties: [], killed: [] };
  try {
    return { duties: formerDuties(place), tuner: formerTuner(place), killed: takeFormerRuns(place) };
  } catch (error) {
    if (error instanceof TargetError) return { duties: [], killed: [], failure: error };
    throw error;
  }
}

function formerDuties(place: ManifestPlace): readonly Duty[] {
  const ofTuned = ({ items }: Fitting<typeof tunedForm>) =>
    items.flatMap((item) => [item, { ...item, set: item.previous }]);
  return [
    ...dutiesIn(manifestFor(place, 'tuned', tunedForm), ofTuned),
    ...dutiesIn(manifestFor(place, 'backends', backendsForm), ({ changes }) => changes),
  ];
}

function formerTuner(place: ManifestPlace): string | undefined {
  const manifest = manifestFor(place, 'tuned', tunedForm);
  const tuner = otherOwnerOf(manifest.read());
  return tuner === undefined ? undefined : `process ${tuner} (see ${manifest.path})`;
}

/** The file is removed when it names no run that is alive. */
function takeFormerRuns(place: ManifestPlace): readonly string[] {
  const manifest = manifestFor(place, 'runs', runsForm);
  const runs = manifest.read() ?? [];
  const killed = runs.filter((run) => !isRunning(run.process));
  if (killed.length === runs.length) manifest.remove();
  return killed.map(({ prefix }) => prefix);
}

function dutiesIn<T extends { readonly process: number }>(
  manifest: Manifest<T>,
  changesIn: (file: T) => readonly Change[],
): readonly Duty[] {
  const file = manifest.read();
  if (file === undefined || otherOwnerOf(file) !== undefined) return [];
  const open = new Set(changesIn(file));
  return dutiesOf([...open], async (_wire, change) => {
    open.delete(change);
    if (open.size === 0) manifest.remove();
  });
}
