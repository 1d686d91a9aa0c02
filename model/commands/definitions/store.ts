import type { Command } from '../../scenario.ts';
import { type SnapshotPart, snapshotParts } from '../../snapshot/commands.ts';
import { flag, oneOf, optional } from '../../util/schema.ts';
import { quoted } from '../../util/words.ts';
import { type Definitions, lasting, momentary, none, nothing } from '../definition.ts';
import { location, name, ordinal, word } from '../members.ts';
import { snapshot, written } from '../probes.ts';
import { below } from '../simpler.ts';

const parts: Readonly<Record<SnapshotPart, string>> = {
  VERSION: 'VERSION',
  ROLE: 'ROLE',
  feImage: 'the FE image',
  checksum: 'the checksum',
  starmgrImage: 'the StarManager image',
};

/** Commands on storage volumes and the object store behind them. */
export const storeCommands: Definitions<
  | 'createVolume'
  | 'alterVolume'
  | 'dropVolume'
  | 'setDefaultVolume'
  | 'describeVolume'
  | 'copyVolume'
  | 'failStore'
  | 'breakStore'
  | 'damageSnapshot'
> = {
  createVolume: {
    description: 'Creates a storage volume.',
    members: { volume: name, location },
    traits: ['catalog'],
    words: (command) => `create volume ${command.volume} at ${command.location}`,
    simpler: withoutSlash,
    recordShared: nothing,
    probe: () => [{ do: 'createVolume', volume: 'v3', location: 's3://bucket/v3' }],
  },
  alterVolume: {
    description: 'Changes the comment of a storage volume.',
    members: { volume: name, comment: word },
    traits: ['catalog'],
    words: ({ volume, comment }) => `set the comment of volume ${volume} to ${quoted(comment)}`,
    simpler: (command) => (command.comment === '' ? [] : [{ ...command, comment: '' }]),
    recordShared: nothing,
    probe: () => [{ do: 'alterVolume', volume: 'v2', comment: 'tried' }],
  },
  dropVolume: {
    description: 'Drops a storage volume.',
    members: { volume: name },
    traits: ['catalog'],
    words: ({ volume }) => `drop volume ${volume}`,
    simpler: none,
    recordShared: ({ volume }, history) => history.droppedVolume(volume),
    probe: () => [{ do: 'dropVolume', volume: 'v2' }],
  },
  setDefaultVolume: {
    description: 'Makes a storage volume the default one.',
    members: { volume: name },
    traits: ['catalog'],
    words: ({ volume }) => `make ${volume} the default volume`,
    simpler: none,
    recordShared: ({ volume }, { story }) => {
      const { automation } = story;
      if (automation.isByDefault && automation.volume !== volume)
        story.automation = { ...automation, volume: undefined };
    },
    probe: () => [{ do: 'setDefaultVolume', volume: 'v2' }],
  },
  describeVolume: {
    description: 'Describes a storage volume, as DESC STORAGE VOLUME does.',
    members: { volume: name },
    traits: ['catalog'],
    words: ({ volume }) => `describe volume ${volume}`,
    simpler: none,
    recordShared: nothing,
    probe: () => [{ do: 'describeVolume', volume: 'v2' }],
  },
  copyVolume: {
    description: 'Copies all objects of a storage volume to another location.',
    members: { volume: name, location },
    traits: ['unseen'],
    words: (command) => `copy volume ${command.volume} to ${command.location}`,
    simpler: withoutSlash,
    recordShared: (command, history) => history.copiedVolume(command.volume, command.location),
    probe: () => [...written, { do: 'copyVolume', volume: 'v1', location: 's3://bucket/copy' }],
  },
  failStore: {
    description: 'Lets the n-th request of a kind to the store from now on fail, once.',
    members: {
      request: oneOf(['put', 'delete', 'list', 'get']),
      nth: ordinal,
      timesOut: optional('The store of a stepped frontend carries the request out, and only the answer is lost.', flag),
    },
    traits: [],
    words: ({ nth, request, timesOut }) =>
      `let the ${ordinalText(nth)} ${request} from now on ${timesOut === true ? 'time out after taking effect' : 'fail'}`,
    mark: ({ request }) => momentary(`a ${request} will fail`),
    simpler: (command) => [
      ...(command.timesOut === true ? [{ do: command.do, request: command.request, nth: command.nth }] : []),
      ...below(command.nth).map((nth) => ({ ...command, nth })),
    ],
    recordShared: ({ request }, { story, afterMs }) => {
      story.armed += 1;
      if (request === 'delete' || request === 'list') story.armedDeletes += 1;
      story.troubleMs = afterMs;
    },
    probe: () => [{ do: 'failStore', request: 'put', nth: 1 }, ...snapshot],
  },
  breakStore: {
    description: 'All requests to the store fail, or no longer.',
    members: { on: flag },
    traits: [],
    words: ({ on }) => (on ? 'let the store refuse everything' : 'let the store work again'),
    mark: ({ on }) => lasting('store broken', on),
    simpler: none,
    recordShared: ({ on }, { story, afterMs }) => {
      story.storeBroken = on;
      story.troubleMs = afterMs;
    },
    probe: () => [{ do: 'breakStore', on: true }, ...snapshot],
  },
  damageSnapshot: {
    description: 'Removes or cuts a part of the snapshot of the nth job.',
    members: { job: ordinal, part: oneOf(snapshotParts), how: oneOf(['remove', 'truncate']) },
    traits: [],
    words: ({ how, part, job }) => `${how} ${parts[part]} of the snapshot of job ${job}`,
    mark: () => momentary('damage'),
    simpler: (command) => [
      ...(command.how === 'truncate' ? [{ ...command, how: 'remove' } as const] : []),
      ...snapshotParts.slice(0, snapshotParts.indexOf(command.part)).map((part) => ({ ...command, part })),
      ...below(command.job).map((job) => ({ ...command, job })),
    ],
    recordShared: (_, history) => history.damagedSnapshot(),
    probe: () => [...snapshot, { do: 'damageSnapshot', job: 1, part: 'feImage', how: 'remove' }],
  },
};

function ordinalText(nth: number): string {
  const rest = nth % 100 > 10 && nth % 100 < 14 ? 0 : nth % 10;
  return `${nth}${rest === 1 ? 'st' : rest === 2 ? 'nd' : rest === 3 ? 'rd' : 'th'}`;
}

function withoutSlash(command: Extract<Command, { readonly location: string }>): Command[] {
  return command.location.endsWith('/') ? [{ ...command, location: command.location.replace(/\/+$/, '') }] : [];
}
