import { record, words } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import { recordingFormat } from './format.ts';
import { integer } from './schema.ts';

/** R03: how many replicas have to report success, for a replication number and a write quorum. */
export const quorumNum = recordingFormat(
  'quorum_num',
  'a replication number, a write quorum, and the number of replicas',
  record({ replication_num: integer, write_quorum: words, quorum_num: integer }),
  (row, { rules }) => {
    const writeQuorum = rules.parseWriteQuorum(row.write_quorum);
    const answer = writeQuorum === undefined ? 'refused' : rules.quorumSize(row.replication_num, writeQuorum);
    const where = `replication_num ${row.replication_num}, write_quorum ${row.write_quorum}`;
    return compareFields(where, { quorum_num: row.quorum_num }, { quorum_num: answer });
  },
);
