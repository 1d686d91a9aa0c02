import { UsageError } from '../errors.ts';
import type { TargetKind } from './target.ts';

/** Whether a value of `--target` names backends without a frontend. */
export function isBackendTarget(name: string): boolean {
  return /^backend:./.test(name);
}

/** Backends whose frontend the kit plays. They take operations and no scenarios, so `extensions/cluster/backend/cli` has their commands. */
export const backendTargets: TargetKind = {
  scheme: 'backend',
  forms: ['backend:FOLDER'],
  parse: (name) => {
    if (!isBackendTarget(name))
      throw new UsageError('backend: must be followed by a folder, for example backend:./output');
    const open = () => Promise.reject(new UsageError('only certify and replay take backend:FOLDER'));
    return { name, usualTimeMs: 300_000, open };
  },
};
