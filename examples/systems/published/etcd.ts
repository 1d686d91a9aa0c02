// Set-ups of etcd in which it has lost data.
import open from '../etcd.ts';

/** Nothing is synced. */
export const noFsync = (size?: number) => open(size, '--unsafe-no-fsync');

/** Before 3.4.21 and 3.5.5, a lone member answers before it has written its log. */
export const oneMember = async () => ({ ...(await open(1)), clusterSizes: [1] });
