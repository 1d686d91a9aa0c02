/**
 * Lists the misbehaviours, such as losing acknowledged writes, that can be planted in a generated store in memory to
 * test whether the kit finds them. Each changes the answers of a correct driver, and so fits many designs.
 */

import type { Answer } from '../../stores/driver/store.ts';
import { hasValue } from '../../stores/workloads/values.ts';
import { pause } from '../memoryCluster.ts';
import { type Design, repairsLazily } from './design.ts';
import type { GeneratedDriver } from './soundStore.ts';
import type { Condition, Trigger } from './trigger.ts';

/** What an effect works with on one open store. */
export interface Scene {
  readonly sound: GeneratedDriver;
  readonly trigger: Trigger;
  /** How many writes the flaw affects. */
  readonly count: number;
  /** The ids that were acknowledged so far, the oldest first. */
  readonly acknowledged: readonly string[];
  /** Says that the store has now broken a promise. */
  broke(): void;
  /** Names the set in which the flaw keeps the ids that the application can never read again. */
  losesForGood(ids: ReadonlySet<string>): void;
}

/** One way to break a promise. */
export interface FlawEffect {
  /** Whether it can break a promise of this design under this condition. */
  fits(design: Design, condition: Condition): boolean;
  /** The members that it replaces. */
  apply(scene: Scene): Partial<GeneratedDriver>;
}

type Edit = (ids: readonly string[], node?: string) => readonly string[];

const without = (ids: readonly string[], gone: ReadonlySet<string>) => ids.filter((id) => !gone.has(id));

/** Changes what the application and the nodes list. The values of ids that the application does not list are absent. */
function listing({ sound }: Scene, edit: Edit): Partial<GeneratedDriver> {
  const { readNode, readValue } = sound;
  return {
    read: async () => edit(await sound.read()),
    ...(readNode && { readNode: async (node: string) => edit(await readNode(node), node) }),
    ...(readValue && {
      async readValue(id: string) {
        const value = await readValue(id);
        return edit([id]).includes(id) ? value : undefined;
      },
    }),
  };
}

/** The acknowledged ids that the flaw has taken so far: some more at each strike. */
function takenAtStrike(scene: Scene, which: 'oldest' | 'newest'): ReadonlySet<string> {
  const { trigger, acknowledged, count } = scene;
  const taken = new Set<string>();
  trigger.onStrike = () => {
    for (const id of which === 'oldest' ? acknowledged.slice(0, count) : acknowledged.slice(-count)) taken.add(id);
    if (taken.size > 0) scene.broke();
  };
  return taken;
}

/** Says for so many calls after each strike that the flaw affects them, as long as the condition holds. */
function allowance({ trigger, count }: Scene): () => boolean {
  let left = 0;
  trigger.onStrike = () => {
    left = count;
  };
  return () => trigger.isActive && left-- > 0;
}

/** Stores a write as soon as the sound store takes it. */
async function storeLater({ sound }: Scene, id: string, value: string | undefined): Promise<void> {
  const attempt = () => Promise.race([sound.write(id, value).catch(() => 'unknown'), pause(2000)]);
  for (let tries = 0; tries < 200; tries += 1) if ((await attempt()) === 'ok') return;
}

const isMinority = ({ role }: Condition): boolean => role !== 'a majority' && role !== 'all nodes';
const takesNodesAway = ({ fault }: Condition): boolean =>
  ['crash', 'freeze', 'partition', 'power', 'rolling-restart'].includes(fault);
const sparesANode = ({ role }: Condition): boolean => role !== 'all nodes';
const hitsFixedLeader = ({ layout }: Design, { role }: Condition) => layout === 'fixed leader' && role === 'the leader';

/** Whether the design promises to serve under the condition. Sharded stores promise that only once faults are over. */
export function mustServe(design: Design, condition: Condition): boolean {
  return (
    design.layout !== 'sharded' &&
    isMinority(condition) &&
    takesNodesAway(condition) &&
    !hitsFixedLeader(design, condition)
  );
}

function loses(which: 'oldest' | 'newest'): FlawEffect {
  return {
    fits: () => true,
    apply(scene) {
      const lost = takenAtStrike(scene, which);
      scene.losesForGood(lost);
      return listing(scene, (ids) => without(ids, lost));
    },
  };
}

function spoilsValues(spoil: (value: string | Uint8Array | undefined) => string | undefined): FlawEffect {
  return {
    fits: ({ hasValues }) => hasValues,
    apply(scene) {
      const valued = (): readonly string[] => scene.acknowledged.filter((id) => hasValue(id, scene.sound));
      const spoiled = new Set<string>();
      scene.losesForGood(spoiled);
      scene.trigger.onStrike = () => {
        for (const id of valued().slice(-scene.count)) spoiled.add(id);
        if (spoiled.size > 0) scene.broke();
      };
      return {
        async readValue(id) {
          const value = await scene.sound.readValue?.(id);
          return spoiled.has(id) ? spoil(value) : value;
        },
      };
    },
  };
}

/** One node acknowledges alone: the leader, or else one that has no fault. The others get those writes once they reach it again. */
const acknowledgesAhead: FlawEffect = {
  fits: (design, condition) =>
    design.layout !== 'sharded' &&
    (condition.role === 'a majority' || (condition.fault === 'partition' && condition.role === 'the leader')),
  apply(scene) {
    const { sound, trigger } = scene;
    const mayRunAhead = allowance(scene);
    const ahead = new Map<string, { readonly node: string; readonly value: string | undefined }>();
    const isHeld = (id: string): boolean => ahead.has(id) && !trigger.down.has(ahead.get(id)?.node ?? '');
    const passOn = async (id: string, value: string | undefined): Promise<void> => {
      for (let tries = 0; tries < 200 && (trigger.hit.size > 0 || !isHeld(id)); tries += 1) await pause(500);
      await storeLater(scene, id, value);
    };
    return {
      async write(id, value) {
        const node = trigger.leader ?? sound.nodes.find((each) => !trigger.hit.has(each));
        if (node === undefined || trigger.down.has(node) || !mayRunAhead()) return sound.write(id, value);
        ahead.set(id, { node, value });
        scene.broke();
        void passOn(id, value);
        return pause(100).then((): Answer => 'ok');
      },
      read: async () => [...(await sound.read()), ...[...ahead.keys()].filter(isHeld)],
      ...(sound.readValue && {
        readValue: async (id: string) => (isHeld(id) ? ahead.get(id)?.value : sound.readValue?.(id)),
      }),
    };
  },
};

function refusal(scene: Scene): Promise<never> {
  scene.broke();
  return pause(200).then(() => Promise.reject(new Error('the cluster is degraded')));
}

/** Every effect, by its name in reports of misses. */
export const effects = {
  'loses its newest writes': loses('newest'),
  'loses its oldest writes': loses('oldest'),
  'acknowledges ahead of its replicas': acknowledgesAhead,
  'garbles values': spoilsValues((value) => `${value}?`),
  'lists values that it cannot read': spoilsValues(() => {
    throw new Error('a chunk is missing');
  }),
  'refuses writes': {
    fits: mustServe,
    apply: (scene) => ({ write: (...args) => (scene.trigger.isActive ? refusal(scene) : scene.sound.write(...args)) }),
  },
  'refuses reads': {
    fits: mustServe,
    apply: (scene) => ({ read: () => (scene.trigger.isActive ? refusal(scene) : scene.sound.read()) }),
  },
  'reads stale data': {
    fits: (_, condition) => sparesANode(condition),
    apply: (scene) => ({
      async read() {
        const { trigger, acknowledged, count, sound } = scene;
        if (!trigger.isActive) return sound.read();
        const stale = acknowledged.slice(0, -count);
        scene.broke();
        return pause(200).then(() => stale);
      },
    }),
  },
  'invents an id': {
    fits: () => true,
    apply(scene) {
      const before = takenAtStrike(scene, 'oldest');
      return listing(scene, (ids) => (before.size > 0 ? [...ids, 'garbage'] : ids));
    },
  },
  'calls a stored write failed': {
    fits: (_, condition) => sparesANode(condition),
    apply(scene) {
      const mayLie = allowance(scene);
      return {
        async write(id, value) {
          if (!mayLie()) return scene.sound.write(id, value);
          scene.broke();
          void storeLater(scene, id, value);
          return pause(200).then((): Answer => 'failed');
        },
      };
    },
  },
  'never serves again': {
    fits: () => true,
    apply(scene) {
      const before = takenAtStrike(scene, 'oldest');
      return { write: (...args) => (before.size > 0 ? refusal(scene) : scene.sound.write(...args)) };
    },
  },
  'brings deleted keys back': {
    fits: ({ hasKeys }) => hasKeys,
    apply(scene) {
      const { sound, trigger, count } = scene;
      const values = new Map<string, string>();
      const deleted = new Set<string>();
      const back = new Set<string>();
      /** The puts of each key that are under way or in doubt. They may rightly come after a deletion. */
      const openPuts = new Map<string, number>();
      const countPut = (key: string, change: number) => openPuts.set(key, (openPuts.get(key) ?? 0) + change);
      trigger.onStrike = () => {
        for (const key of [...deleted].slice(-count)) back.add(key);
        if (back.size > 0) scene.broke();
      };
      return {
        async putKey(key, value) {
          values.set(key, value);
          deleted.delete(key);
          back.delete(key);
          countPut(key, 1);
          const answer = (await sound.putKey?.(key, value)) ?? 'unknown';
          if (answer !== 'unknown') countPut(key, -1);
          return answer;
        },
        async deleteKey(key) {
          const [wasAlone, value] = [!openPuts.get(key), values.get(key)];
          const answer = (await sound.deleteKey?.(key)) ?? 'unknown';
          if (answer === 'ok' && wasAlone && values.get(key) === value) deleted.add(key);
          return answer;
        },
        readKeys: async (node) => ({
          ...(await sound.readKeys?.(node)),
          ...Object.fromEntries([...back].map((key) => [key, values.get(key) ?? ''])),
        }),
      };
    },
  },
  // No client can tell that one node lacks writes which a quorum has, so this is drawn only with a local read.
  'leaves a node behind': {
    fits: (design, condition) =>
      design.hasLocalRead && !repairsLazily(design) && design.layout !== 'sharded' && mustServe(design, condition),
    apply(scene) {
      const { sound, trigger } = scene;
      const maySkip = allowance(scene);
      const skipped = new Map(sound.nodes.map((node) => [node, new Set<string>()]));
      return {
        ...listing(scene, (ids, node = '') => without(ids, skipped.get(node) ?? new Set())),
        async write(id, value) {
          const away = [...trigger.hit];
          const answer = await sound.write(id, value);
          if (answer !== 'ok' || away.length === 0 || !maySkip()) return answer;
          for (const node of away) skipped.get(node)?.add(id);
          scene.broke();
          return answer;
        },
      };
    },
  },
  // The former leader brings the writes back when it returns. A fixed leader always does so before anything is read.
  'syncs only on the leader': {
    fits: ({ layout }, { fault, role }) =>
      layout === 'failover' && (fault === 'power' || fault === 'crash') && role === 'all nodes',
    apply(scene) {
      const { trigger, acknowledged, count } = scene;
      let unsynced = new Set<string>();
      trigger.onStrike = () => {
        unsynced = new Set(acknowledged.slice(-count));
        scene.broke();
      };
      return listing(scene, (ids) => {
        if (!trigger.hit.has(trigger.leader ?? '')) unsynced.clear();
        return without(ids, unsynced);
      });
    },
  },
} as const satisfies Record<string, FlawEffect>;

/** The effects that are drawn only with the triggers of `events.ts`, which can strike on one key or before any write. */
export const eventEffects = {
  'loses its next writes': {
    apply(scene) {
      const mayLose = allowance(scene);
      const lost = new Set<string>();
      scene.losesForGood(lost);
      return {
        ...listing(scene, (ids) => without(ids, lost)),
        async write(id, value) {
          const answer = await scene.sound.write(id, value);
          if (answer !== 'ok' || !mayLose()) return answer;
          lost.add(id);
          scene.broke();
          return answer;
        },
      };
    },
  },
  // The key of the strike, or else the newest, has a value that nobody wrote, until a write that begins later replaces it.
  'garbles a key': {
    apply({ sound, trigger, broke }) {
      const garbled = new Map<string, symbol>();
      let newest: string | undefined;
      trigger.onStrike = () => {
        const key = trigger.key ?? newest;
        if (key === undefined) return;
        garbled.set(key, Symbol('strike'));
        broke();
      };
      const replacing = async (key: string, sent: Promise<Answer> | undefined): Promise<Answer> => {
        const strike = garbled.get(key);
        const answer = (await sent) ?? 'unknown';
        if (answer !== 'ok') return answer;
        newest = key;
        if (garbled.get(key) === strike) garbled.delete(key);
        return answer;
      };
      return {
        putKey: (key, value) => replacing(key, sound.putKey?.(key, value)),
        deleteKey: (key) => replacing(key, sound.deleteKey?.(key)),
        readKeys: async (node) => ({
          ...(await sound.readKeys?.(node)),
          ...Object.fromEntries(garbled.keys().map((key) => [key, 'garbage'])),
        }),
      };
    },
  },
} as const satisfies Record<string, Pick<FlawEffect, 'apply'>>;
