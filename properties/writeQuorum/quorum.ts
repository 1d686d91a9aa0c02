/** The smallest number of replicas that a write quorum asks for, as the documents say it (R03). */
export function quorumOf(replicationNum: number, writeQuorum: string): number {
  if (writeQuorum === 'ONE') return 1;
  return writeQuorum === 'ALL' ? replicationNum : Math.floor(replicationNum / 2) + 1;
}

/** The values of write_quorum. */
export const knownQuorums: readonly string[] = ['MAJORITY', 'ONE', 'ALL'];
