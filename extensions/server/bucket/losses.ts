import type { SharedCluster } from '../clusters/sharedData.ts';
import { type Losses, withLosses } from './mirror.ts';

/** Lets the model know what somebody else has done to the bucket. */
export function noteLosses(shared: SharedCluster, losses: Losses): void {
  shared.state = { ...shared.state, bucket: withLosses(shared.state.bucket, losses) };
}
