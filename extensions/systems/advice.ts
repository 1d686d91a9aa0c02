import type { SystemDriver } from './driver.ts';

/** What to do about members that a driver lacks, or why it no longer has one of them. */
export function adviceFor(lacking: readonly string[], { unavailable = {} }: SystemDriver): string {
  const failed = lacking.filter((name) => unavailable[name] !== undefined);
  return failed.length > 0 ? `${failed.join('() and ')}() does not work` : `add ${lacking.join(' and ')} to the driver`;
}
