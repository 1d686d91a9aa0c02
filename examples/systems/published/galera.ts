// Settings of Galera that lose or hide data.
import open from '../mariadb.ts';

/** The log is written once a second. */
export const lazyFlush = () => open(3, ['--innodb-flush-log-at-trx-commit=0']);

/** The default: a read does not wait for what other nodes have committed. */
export const noSyncWait = () => open(3, ['--wsrep-sync-wait=0']);

/** The default: after a crash, the nodes restore their last membership by themselves. */
export const selfRecovery = () => open(3, [], true);
