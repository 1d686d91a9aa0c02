// Set-ups of etcd in which it has lost data.
import open from '../etcd.ts';

/** Nothing is synced. */
export const noFsync = (size?: number) => open(size, '--unsafe-no-fsync');

/** The default settings, tested also with damaged files. */
export const damaged = async (size?: number) => ({ ...(await open(size)), notPromised: {} });

/** A member compares its database with those of the others when it starts, and waits for those that are away. */
export const corruptCheck = async (size?: number) => ({
  ...(await open(size, '--experimental-initial-corrupt-check')),
  notPromised: {},
});

/** Before 3.4.21 and 3.5.5, a lone member answers before it has written its log. */
export const oneMember = async () => ({ ...(await open(1)), clusterSizes: [1] });
