import type { JSONSchemaType } from 'ajv/dist/2020.js';
import { TargetError } from '../../../adapter.ts';
import { isRunning } from '../../../processes.ts';
import { type Manifest, type ManifestPlace, manifestFor, otherOwnerOf } from '../manifest.ts';
import type { Change } from './notes.ts';
import { type Duty, dutiesOf } from './putBack.ts';

// Version 0.1.0 kept what must be undone in the user's state folder. Its files are read and removed here, and never written.

interface TunedFile {
  readonly process: number;
  /** `previous` is what an item is still if the run was killed before it could set it. */
  readonly items: { readonly name: string; readonly before: string; readonly set: string; readonly previous: string }[];
}

interface BackendsFile {
  readonly process: number;
  readonly changes: Required<Change>[];
}

type RunsFile = { readonly process: number; readonly prefix: string }[];

const text = { type: 'string', maxLength: 200 } as const;
const name = { type: 'string', pattern: '^\\w{1,100}$' } as const;
const owner = { type: 'integer', minimum: 1 } as const;

const tunedForm: JSONSchemaType<TunedFile> = {
  type: 'object',
  properties: {
    process: owner,
    items: {
      type: 'array',
      items: {
        type: 'object',
        properties: { name, before: text, set: text, previous: text },
        required: ['name', 'before', 'set', 'previous'],
        additionalProperties: false,
      },
    },
  },
  required: ['process', 'items'],
};

const backendsForm: JSONSchemaType<BackendsFile> = {
  type: 'object',
  properties: {
    process: owner,
    changes: {
      type: 'array',
      items: {
        type: 'object',
        properties: { backendId: { type: 'string', pattern: '^\\d{1,20}$' }, name, before: text, set: text },
        required: ['backendId', 'name', 'before', 'set'],
      },
    },
  },
  required: ['process', 'changes'],
};

const runsForm: JSONSchemaType<RunsFile> = {
  type: 'array',
  items: { type: 'object', properties: { process: owner, prefix: text }, required: ['process', 'prefix'] },
};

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
  const ofTuned = ({ items }: TunedFile) => items.flatMap((item) => [item, { ...item, set: item.previous }]);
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
