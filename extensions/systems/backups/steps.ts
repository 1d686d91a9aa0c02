import * as fc from 'fast-check';
import { between, oneOf, optional, tagged } from '../../../model/util/schema.ts';
import { counted } from '../../../model/util/words.ts';
import type { Backups, StoreRequest } from './driver.ts';

/** A step of a scenario for a backup job. */
export type BackupStep =
  | { readonly do: 'backup' }
  | { readonly do: 'deny' | 'allow'; readonly request: StoreRequest }
  | { readonly do: 'denySome'; readonly request: StoreRequest; readonly after: number; readonly count?: number };

const requests = ['put', 'delete'] as const;
const nouns = { put: 'upload', delete: 'deletion' };

export const stepSchema = tagged<BackupStep, 'do'>('do', {
  backup: ['Runs the job once, or waits for its next run.', {}],
  deny: ['The store refuses all such requests.', { request: oneOf(requests) }],
  allow: ['The store accepts such requests again.', { request: oneOf(requests) }],
  denySome: [
    'The store accepts such requests for `after` objects, and refuses them for the next `count`, or for all.',
    { request: oneOf(requests), after: between(0, 1000), count: optional(between(1, 1000)) },
  ],
});

/** One random step that the driver can take. */
export function randomStep(driver: Backups): fc.Arbitrary<BackupStep> {
  const request = fc.constantFrom(...requests);
  const some = { do: fc.constant('denySome' as const), request, after: fc.nat(4) };
  const partial = [fc.record(some), fc.record({ ...some, count: fc.integer({ min: 1, max: 2 }) })];
  const whole = fc.record({ do: fc.constantFrom('deny' as const, 'allow' as const), request });
  const faults: readonly fc.Arbitrary<BackupStep>[] = driver.denySome ? [whole, ...partial] : [whole];
  return fc.oneof(fc.constant<BackupStep>({ do: 'backup' }), fc.oneof(...faults));
}

/** The step in words. */
export function describeStep(step: BackupStep): string {
  if (step.do === 'backup') return 'run the backup job';
  const noun = nouns[step.request];
  if (step.do !== 'denySome') return `${step.do} all ${noun}s`;
  const denial = step.count === undefined ? `deny all further ${noun}s` : `deny ${counted(step.count, noun)}`;
  return step.after === 0 ? denial : `allow ${counted(step.after, noun)}, then ${denial}`;
}
