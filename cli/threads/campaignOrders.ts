import { endStrayChildren } from '../../adapters/module/strayHandles.ts';
import {
  emptyTotals,
  interruption,
  type Job,
  type KnownDeviation,
  runJob,
  type Tally,
  tallyOf,
} from '../../engine/index.ts';
import type { Manifest } from '../../fixtures/parts/format.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { CustomPropertyError } from '../../properties/custom/index.ts';
import type { Property } from '../../properties/questions/index.ts';
import type { Io } from '../context.ts';
import { type CustomOptions, customPropertiesFor } from '../customProperties.ts';
import { campaignOn } from '../sharding/manifest.ts';
import { openTarget, parseTarget } from '../targets/registry.ts';
import type { OpenTarget, TargetWishes } from '../targets/target.ts';
import { profileValue } from '../values.ts';
import { pinTo } from './affinity.ts';

/** A job of a campaign, with all that a thread needs to open a target of its own. */
export interface JobOrder extends CustomOptions {
  readonly manifest: Manifest;
  /** The value of `--target`. */
  readonly target: string;
  readonly without: readonly CommandKind[];
  readonly env: Io['env'];
  readonly known?: readonly KnownDeviation[] | undefined;
  /** The target is a stepped frontend of this release. */
  readonly stepped?: Pick<TargetWishes, 'release' | 'hasSharedData'>;
  /** Those that the thread and its target keep to; any when there are none. */
  readonly cores?: readonly number[];
  readonly job: Job;
  /** When it must end, as `Date.now()` counts, on which all threads agree. */
  readonly endsAtMs: number;
}

/** A thread serves one campaign, and keeps its target from job to job. */
let opened: OpenTarget | undefined;
let custom: readonly Property[] | undefined;

let latest: Promise<unknown> = Promise.resolve();

/** Does a job in this thread, after those that came before it. An error would lose its class on the way back, so that of a custom property is returned. */
export function workAsOrdered(order: JobOrder): Promise<Tally | { readonly brokenProperty: string }> {
  const done = latest.then(() => work(order));
  latest = done.catch(() => undefined);
  return done.catch((error: unknown) => {
    if (error instanceof CustomPropertyError) return { brokenProperty: error.message };
    throw error;
  });
}

async function work(order: JobOrder): Promise<Tally> {
  const { manifest, target, without, env, known, stepped, job, endsAtMs } = order;
  const wishes = {
    without,
    only: manifest.only,
    ...(stepped && { ...stepped, isProfileGiven: true, mustRepeat: true, search: { jobs: 1 } }),
  };
  if (opened === undefined) pinTo(order.cores ?? []);
  const interrupted = await interruption(async () => {
    opened ??= await openTarget(parseTarget(target, env), profileValue(manifest.profile), false, wishes);
  });
  if (opened === undefined) return tallyOf({ ...emptyTotals(), interrupted });
  custom ??= await customPropertiesFor(manifest, order);
  return runJob(
    { ...campaignOn(opened.adapter, manifest, custom), known },
    job,
    performance.now() + endsAtMs - Date.now(),
  );
}

/** Closes the target of this thread, if it has one. */
export async function closeTarget(): Promise<void> {
  await opened?.close();
  endStrayChildren();
}
