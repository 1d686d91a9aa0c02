/**
 * Starts the copies of a cluster, and spares the later ones the first start, in which an image builds its data folder
 * and runs its scripts. They get the files that the first copy had after a clean shutdown.
 *
 * That is done only for a server that runs alone. Members of a cluster store each other's names and addresses, and
 * other services and commands may leave state outside the disks. A backup service that only waits leaves none.
 */

import { isDeepStrictEqual } from 'node:util';
import { persistently } from '../../host/containers/attempts.ts';
import { Scope } from '../../host/processes/scope.ts';
import type { Settings } from '../clients/settings/tuning.ts';
import { openClient } from './clients.ts';
import type { Rewritten } from './copy/rewrite.ts';
import type { SeedVolume } from './disks.ts';
import { without } from './file/project.ts';
import { type Blueprint, Stack } from './stack.ts';
import { patiently } from './startup.ts';

/** A copy whose containers have been started. */
export interface Started {
  readonly stack: Stack;
  readonly notes: readonly string[];
}

/** What the first start has left. */
interface Seed {
  readonly volume: string;
  /** Those that the server had then. */
  readonly settings: Settings | undefined;
}

/** The one node whose disks hold all that a first start leaves, if the cluster is no more than that. */
function loneNodeOf({ runbooks: { whole }, storage }: Blueprint, idle: readonly string[]): string | undefined {
  const [node, ...others] = Object.keys(without(whole.project.services, idle));
  const hasCommands = whole.setup.length > 0 || whole.project.services[node ?? '']?.post_start !== undefined;
  const isAlone = others.length === 0 && whole.nodeEndpoints.length === 1 && !hasCommands;
  return whole.protocol.hasSlowFirstStart && isAlone && storage.disks.length > 0 ? node : undefined;
}

/** Waits until the node answers. */
async function settingsOnceUp(stack: Stack, node: string): Promise<Settings | undefined> {
  const { client } = await openClient(stack, {});
  try {
    await patiently(stack, `${node} does not answer`, () => client.leads(node));
    return await client.settingsOf?.(node).catch(() => undefined);
  } finally {
    await client.close();
  }
}

function newStack(blueprint: Blueprint, seed?: SeedVolume): Stack {
  const stack = new Stack(blueprint, seed);
  Scope.adopt(stack);
  return stack;
}

/** Starts a copy from empty disks, in the scope in which the caller runs. */
export async function startEmpty(blueprint: Blueprint, amend?: (file: Rewritten) => Rewritten): Promise<Started> {
  const stack = newStack(blueprint);
  await stack.start(amend);
  return { stack, notes: [] };
}

/** Starts all copies of one blueprint. */
export class FirstStart {
  readonly blueprint: Blueprint;
  private readonly idle: readonly string[];
  /** The copy that initialises, and what comes of that. */
  #first: { readonly stack: Stack; readonly seed: Promise<Seed | undefined> } | undefined;
  #isSeedUnfit = false;

  /** @param idle the services that do nothing until the kit runs a command in them. */
  constructor(blueprint: Blueprint, idle: readonly string[] = []) {
    this.blueprint = blueprint;
    this.idle = idle;
  }

  /** The copy belongs to the scope in which the caller runs. */
  async startCopy(): Promise<Started> {
    const node = loneNodeOf(this.blueprint, this.idle);
    const stack = node === undefined ? undefined : await this.#fromSeed(node);
    if (stack === undefined) return startEmpty(this.blueprint);
    return { stack, notes: [`${node} was initialised once, and each copy of it started from those files.`] };
  }

  async #fromSeed(node: string): Promise<Stack | undefined> {
    if (this.#first === undefined) return this.#asFirst(node);
    const { stack: first } = this.#first;
    let isWaiting = true;
    Scope.adopt({ close: async () => {}, isProgressing: async () => isWaiting && first.isProgressing() });
    const seed = await this.#first.seed;
    isWaiting = false;
    if (seed === undefined || this.#isSeedUnfit) return undefined;
    const stack = newStack(this.blueprint, { name: seed.volume, isFilled: true });
    await stack.start();
    return this.#ifAsBefore(stack, node, seed);
  }

  async #asFirst(node: string): Promise<Stack | undefined> {
    // The lease is never released, so the volume lasts as long as this process.
    const { name, labels } = this.blueprint.engine.lease();
    const volume = `${name}-seed`;
    const stack = newStack(this.blueprint, { name: volume, isFilled: false });
    const initialise = async (): Promise<Seed> => {
      await persistently(() => this.blueprint.engine.docker.createVolume({ Name: volume, Labels: { ...labels } }));
      await stack.start();
      const settings = await settingsOnceUp(stack, node);
      await stack.server(node).shutDown();
      await stack.disks.saveSeed();
      return { volume, settings };
    };
    const initialising = initialise();
    this.#first = { stack, seed: initialising.catch(() => undefined) };
    const seed = await initialising;
    await stack.server(node).start();
    return this.#ifAsBefore(stack, node, seed);
  }

  /**
   * A first start may have left something outside the disks, and a server may survive no restart at all. Neither may
   * change the verdict, so a copy that is not like the first is given up, and all start from empty disks from then on.
   */
  async #ifAsBefore(stack: Stack, node: string, seed: Seed): Promise<Stack | undefined> {
    try {
      if (isDeepStrictEqual(await settingsOnceUp(stack, node), seed.settings)) return stack;
    } catch (error) {
      if (stack.isClosed) throw error;
    }
    this.#isSeedUnfit = true;
    await stack.discard();
    return undefined;
  }
}
