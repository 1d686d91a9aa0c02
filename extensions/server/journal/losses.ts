import { type LostObjects, withLosses } from '../bucket/mirror.ts';
import type { SharedCluster } from '../clusters/sharedData.ts';

/** Lets the model know what somebody else has done to the bucket. */
export function noteLosses(shared: SharedCluster, losses: LostObjects): void {
  shared.state = { ...shared.state, bucket: withLosses(shared.state.bucket, losses) };
}
