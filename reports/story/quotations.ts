import { clauses } from '../../properties/clauses.ts';
import type { Basis, Section } from '../../properties/judging/index.ts';
import { laterOnReplicas, laterOnSnapshots } from './laterSentences.ts';
import { type Excerpt, furtherSentences } from './sentences.ts';

/** Where the documentation makes a promise, and in which words. */
export interface Quotation {
  readonly clause: string;
  /** The clause as the kit sums it up. */
  readonly promise: string;
  /** An excerpt from the documentation of StarRocks (Apache-2.0), from which the clauses were taken. */
  readonly original: string;
  readonly language: 'ja' | 'zh';
  /** The kit's translation of it. */
  readonly english: string;
  readonly url: string;
}

const replicaPage = 'https://docs.starrocks.io/docs/administration/management/resource_management/Replica/';
const snapshotPage = 'https://docs.starrocks.io/docs/administration/cluster_snapshot/';

/** Stands with every quotation. */
export const CREDIT =
  'Quoted from the documentation of StarRocks 3.4, or of 4.0 for what that adds (Apache-2.0). The English is our translation.';

/** The sentences that stand for each clause. */
const excerpts: Readonly<Record<string, Excerpt>> = {
  R01: [
    '各 tablet は replication_num のレプリカを持ちます。…同じ tablet のレプリカは異なる BE ノードに保存されます。',
    'Each tablet has replication_num replicas. … Replicas of the same tablet are kept on different BE nodes.',
  ],
  R02: [
    'データがすべての tablet にロードされ保存された後、FE はロードされたデータを可視化します。…FE はクライアントにロード成功を返します。',
    'Once the data is loaded and stored in all tablets, the FE makes it visible. … The FE tells the client that the load succeeded.',
  ],
  R03: [
    '書き込みクォーラムとは、書き込み操作が成功と見なされる前に確認が必要なレプリカの最小数を指します。',
    'The write quorum is the smallest number of replicas that must acknowledge a write before it counts as successful.',
  ],
  R04: [
    '書き込みクォーラムは、CREATE TABLE 時にプロパティ write_quorum を追加するか、ALTER TABLE を使用して既存のテーブルにこのプロパティを追加することで指定できます。',
    'The write quorum is set with the property write_quorum, in CREATE TABLE or, for an existing table, with ALTER TABLE.',
  ],
  R05: [
    'レプリカは、特定の BE ノードがクラッシュしたり、いくつかのロードタスクが失敗したりすることで故障することがあります。',
    'A replica can become faulty when a BE node crashes or some load tasks fail.',
  ],
  R06: [
    'デフォルトで 20 秒、FE の Tablet Checker は…すべての tablet レプリカをスキャンし、現在可視のデータのバージョン番号と BE ノードの健康状態をチェックしてレプリカが健全かどうかを判断します。',
    'Every 20 seconds by default, the Tablet Checker of the FE scans all tablet replicas … and judges their health by the version of the visible data and the health of the BE node.',
  ],
  R07: [
    'レプリカの可視バージョンが他のレプリカよりも遅れている場合、StarRocks はインクリメンタルクローンを実行して故障したレプリカを修復します。',
    'If the visible version of a replica is behind the others, StarRocks repairs it with an incremental clone.',
  ],
  R08: [
    'レプリカが失われた場合、FE は生存している BE ノードを実行ノードとして選択し、BE ノードに空のレプリカを作成し、フルクローンタスクを BE ノードに割り当てます。',
    'If a replica is lost, the FE picks a live BE node, creates an empty replica there, and gives that node a full clone task.',
  ],
  R09: [
    'FE の Tablet Scheduler はキューからスケジューリングタスクを受け取り、必要なクローンタイプに応じて各故障したレプリカのクローンタスクを作成し、タスクを実行する BE ノードに割り当てます。',
    'The Tablet Scheduler of the FE takes tasks from the queue, creates a clone task of the needed type for each faulty replica, and assigns it to the BE node that runs it.',
  ],
  R10: [
    '実行 BE ノードは健全なレプリカから物理データファイルを複製し、その後メタデータを適切に更新します。',
    'The executing BE node copies the data files from a healthy replica, and then updates the metadata to match.',
  ],
  R11: [
    '冗長な tablet レプリカを削除した後、FE はメタデータを更新し、レプリカ修復の完了をマークします。',
    'After deleting redundant replicas, the FE updates its metadata and marks the repair as complete.',
  ],
  R12: [
    'tablet 修復中でも、StarRocks はクエリを実行できます。',
    'StarRocks can run queries even while a tablet is being repaired.',
  ],
  R13: [
    'write_quorum を満たす健全なレプリカの数があれば、StarRocks はテーブルにデータをロードできます。',
    'With enough healthy replicas for write_quorum, StarRocks can load data into the table.',
  ],
  R14: [
    'StarRocks はこれらの故障したレプリカを自動的に修復します。',
    'StarRocks repairs these faulty replicas automatically.',
  ],
  R15: [
    'UnhealthyTabletNum: 対応するデータベース内の健全でない tablet の数を示します。',
    'UnhealthyTabletNum: shows how many tablets of the database are unhealthy.',
  ],
  R16: [
    '健全でない tablet の ID はフィールド UnhealthyTablets に返されます。',
    'The field UnhealthyTablets returns the ids of the unhealthy tablets.',
  ],
  R17: [
    '特定のテーブルまたはパーティション内の tablet ステータスを確認します。…WHERE 句を使用して、特定の STATUS を持つ tablet をフィルタリングできます。',
    'Check the status of the tablets of one table or partition. … A WHERE clause selects the tablets with a given STATUS.',
  ],
  R18: [
    'SHOW TABLET を使用して、テーブル内の tablet の詳細をさらに調べることができます。…返された結果は、tablet のサイズ、行数、バージョン、URL を示します。',
    'SHOW TABLET gives more details of the tablets of a table. … The result shows their size, row count, version and URL.',
  ],
  R19: [
    '返された結果は、各 BE ノード上の tablet レプリカの数とそれに対応する割合を示します。',
    'The result shows how many replicas each BE node has, and their share.',
  ],
  R20: [
    'フィールド DetailCmd にある SQL 文をコピーして、tablet のレプリカステータスをさらに調べることができます。…返された結果は、tablet のすべてのレプリカを示します。',
    'Copy the statement in the field DetailCmd to look further into the replicas of the tablet. … The result shows all of its replicas.',
  ],
  R21: [
    'ADMIN REPAIR TABLE を使用して手動で VERY_HIGH 優先度レベルを割り当てることができます。…優先度レベルを変更するヒントを送信するだけです。',
    'ADMIN REPAIR TABLE assigns the priority VERY_HIGH by hand. … It only sends a hint to change the priority.',
  ],
  R22: [
    'Leader FE ノードが変更されたり再起動されたりすると、この SQL 文が送信したヒントは期限切れになります。…この操作をキャンセルするには、ADMIN CANCEL REPAIR TABLE を使用できます。',
    'The hint expires when the leader FE changes or restarts. … ADMIN CANCEL REPAIR TABLE withdraws it.',
  ],
  R23: [
    '高負荷ノードから低負荷ノードに tablet を移動するために、StarRocks はまず低負荷ノードに tablet のレプリカを作成し、その後高負荷ノード上の対応するレプリカを削除します。',
    'To move a tablet from a node with high load to one with low load, StarRocks first creates a replica on the latter, and then deletes its counterpart on the former.',
  ],
  R24: [
    '可能な限り、StarRocks は同じ記憶媒体タイプの BE ノード間で tablet を移動します。',
    'Where it can, StarRocks moves tablets between BE nodes with the same storage medium.',
  ],
  R25: [
    'StarRocks は各 BE ノードの ディスク使用率…レプリカ数 を評価し、それに応じて loadScore を計算します。…Tablet Scheduler は ClusterLoadStatistics を毎分更新します。',
    'StarRocks computes the loadScore of each BE node from its disk use and replica count. … The Tablet Scheduler renews ClusterLoadStatistics every minute.',
  ],
  R26: [
    '合計は 1 です。…ディスク使用率が 50% 未満の場合、capacityCoefficient の値は 0.5 です。ディスク使用率が 75% を超える場合、その値は 1 です。',
    '[The coefficients] add up to 1. … Below 50% disk use, capacityCoefficient is 0.5. Above 75%, it is 1.',
  ],
  R27: [
    'Tablet Scheduler が tablet をスケジュールするたびに、Load Balancer を通じてバランスされる候補の tablet として一定数の健全な tablet を選択します。',
    'In each round, the Tablet Scheduler has the Load Balancer pick a certain number of healthy tablets as candidates for balancing.',
  ],
  R28: [
    '保留中、実行中、および完了した tablet スケジューリングタスクを確認できます。…タスク失敗の原因を確認するために ErrMsg フィールドを確認してください。',
    'Pending, running and ended scheduling tasks can be listed. … See the field ErrMsg for why a task failed.',
  ],
  R29: [
    'デフォルトでは、StarRocks は各ディスクに対して 2 つのスロットを割り当てて tablet 修復タスクを処理します。クローンタスクは、ソース BE ノードとデスティネーション BE ノードのそれぞれで 1 つのスロットを占有します。',
    'By default, StarRocks gives each disk two slots for repair tasks. A clone task takes one slot on the source BE node and one on the destination.',
  ],
  R30: [
    'BE ノード上のスロット数を増やすには、FE 動的パラメータ tablet_sched_slot_num_per_path の値を増やすことができます。',
    'To give a BE node more slots, raise the dynamic FE parameter tablet_sched_slot_num_per_path.',
  ],
  R31: [
    'StarRocks は、tablet バランシングタスク専用に 2 つのスロットを割り当て…',
    'StarRocks sets two slots aside for balancing tasks alone …',
  ],
  S01: [
    '手動でスナップショットを作成することはサポートされていません。…Automated Cluster Snapshot はデフォルトで無効になっています。',
    'Creating a snapshot by hand is not supported. … Automated Cluster Snapshot is off by default.',
  ],
  S02: [
    'スナップショットを保存するために使用されるストレージボリュームを指定します。このパラメータが指定されていない場合、デフォルトのストレージボリュームが使用されます。',
    'Names the storage volume that holds the snapshot. Without this parameter, the default volume is used.',
  ],
  S03: [
    'FE がメタデータチェックポイントを完了した後に新しいメタデータイメージを作成するたびに、自動的にスナップショットが作成されます。…automated_cluster_snapshot_interval_seconds はスナップショット自動化サイクルを制御します。',
    'Whenever the FE writes a new metadata image after a checkpoint, a snapshot is created automatically. … automated_cluster_snapshot_interval_seconds controls the cycle.',
  ],
  S04: [
    'スナップショットの名前は、automated_cluster_snapshot_{timestamp} という形式でシステムによって生成されます。',
    'The system names a snapshot in the form automated_cluster_snapshot_{timestamp}.',
  ],
  S05: [
    'メタデータスナップショットは、/{storage_volume_locations}/{service_id}/meta/image/automated_cluster_snapshot_timestamp に保存されます。',
    'The metadata snapshot is kept in /{storage_volume_locations}/{service_id}/meta/image/automated_cluster_snapshot_timestamp.',
  ],
  S06: [
    '最新のスナップショットが作成されると、古いスナップショットはすぐに削除され、常に1つのスナップショットのみが利用可能です。',
    'When the newest snapshot has been created, the old one is deleted at once, and just one is available at all times.',
  ],
  S07: [
    'Automated Cluster Snapshot が無効になると、システムは自動的に古いスナップショットを削除します。',
    'When Automated Cluster Snapshot is switched off, the system deletes the old snapshots by itself.',
  ],
  S08: [
    '最新のクラスタスナップショットとまだ削除されていないスナップショットを表示するには、ビュー information_schema.cluster_snapshots をクエリできます。',
    'Query information_schema.cluster_snapshots for the newest snapshot and those that are not deleted yet.',
  ],
  S09: [
    'クラスタスナップショットのジョブ情報を表示するには、ビュー information_schema.cluster_snapshot_jobs をクエリできます。…有効な値: INITIALIZING, SNAPSHOTING, FINISHED, EXPIRED, DELETED, ERROR。',
    'Query information_schema.cluster_snapshot_jobs for the snapshot jobs. … Valid values: INITIALIZING, SNAPSHOTING, FINISHED, EXPIRED, DELETED, ERROR.',
  ],
  S10: [
    '特定の瞬間におけるクラスタ状態のスナップショットを指します。カタログ、データベース、テーブル、ユーザーと権限、ロードタスクなど、クラスタ内のすべてのオブジェクトを含みます。',
    'It is the state of the cluster at one moment. It holds every object of the cluster: catalogs, databases, tables, users and privileges, load tasks and so on.',
  ],
  S11: [
    'クラスタが障害に遭遇した場合でも、データとメタデータが無事であれば、オブジェクトストレージから復元できます。',
    'A cluster that has failed can be restored from object storage, provided that its data and metadata are intact.',
  ],
  S12: [
    'クラスタスナップショットを使用してクラスタを復元するには、…Leader FE ノードを起動します。…他の FE ノードを起動する。…CN ノードを起動します。',
    'To restore a cluster from a snapshot, … start the leader FE, … start the other FEs, … start the CNs.',
  ],
  S13: [
    'スナップショットの URI。…スナップショットを保存するストレージボリュームの名前。storage_volumes セクションで定義する必要があります。',
    'The URI of the snapshot. … The name of the volume that holds the snapshot. It must be defined in the section storage_volumes.',
  ],
  S14: [
    'このセクションが指定されていない場合、復旧後の新しいクラスタはリーダー FE ノードのみを持ちます。…有効な値: follower (デフォルト) と observer。',
    'Without this section, the restored cluster has only the leader FE. … Valid values: follower (default) and observer.',
  ],
  S15: [
    'このセクションが指定されていない場合、…CN ノードは元のクラスタの情報を保持します。',
    'Without this section, … the CNs stay those of the original cluster.',
  ],
  S16: [
    'ノードとストレージボリュームはファイルの情報に基づいて新しいクラスタで再設定されます。',
    'In the new cluster, nodes and storage volumes are configured anew as the file says.',
  ],
};

/** The sentences of these names or clauses. Clauses of a user's own properties have no quotation. */
export function quotationsOf(names: readonly string[]): readonly Quotation[] {
  return names.flatMap((name) => {
    const [clause = name] = name.split('-');
    const promise = clauses.find(({ id }) => id === clause)?.promise;
    const excerpt = excerpts[name] ?? furtherSentences[name] ?? laterOnReplicas[name] ?? laterOnSnapshots[name];
    if (promise === undefined || excerpt === undefined) return [];
    const url = clause.startsWith('S') ? snapshotPage : replicaPage;
    const language = name in laterOnSnapshots ? 'zh' : 'ja';
    return [{ clause, promise, original: excerpt[0], language, english: excerpt[1], url }];
  });
}

/** The clauses whose sentences stand in each section. */
const clausesIn: Readonly<Record<Section, readonly string[]>> = {
  Overview: ['R01'],
  'Loading data into a multi-replica table': ['R02'],
  'Write quorum': ['R03', 'R04'],
  'Automatic replica repair': ['R05', 'R06', 'R07', 'R08', 'R09', 'R10', 'R11', 'R12', 'R13', 'R14'],
  'Check replica status': ['R15', 'R16', 'R17', 'R18', 'R19', 'R20'],
  'Set replica priority level': ['R21', 'R22'],
  'Replica balancing': ['R01', 'R23', 'R24'],
  'BE load': ['R25', 'R26'],
  'Balancing policy': ['R27'],
  'View System Balance Status': ['R32', 'R33', 'R34'],
  'Check tablet scheduling tasks': ['R28'],
  'Resource control': ['R29', 'R30', 'R31'],
  'Cluster Snapshot': ['S01', 'S06', 'S10', 'S11'],
  'Automated cluster snapshot': ['S01', 'S02', 'S03', 'S04', 'S05', 'S07'],
  'View cluster snapshot': ['S08'],
  'View cluster snapshot job': ['S09'],
  'Restore the cluster': ['S12', 'S16'],
  Appendix: ['S13', 'S14', 'S15', 'S16'],
};

/**
 * The quotations that a finding rests on. What is stated names its sentences. For what is implied they are those of the property's
 * clauses that stand in the section of the basis. A convention has none.
 */
export function quotationsFor(ids: readonly string[], basis: Basis | undefined): readonly Quotation[] {
  if (basis === undefined) return quotationsOf(ids);
  if (basis.sentences !== undefined) return quotationsOf(basis.sentences);
  const [, inSection = []] = Object.entries(clausesIn).find(([section]) => section === basis.source) ?? [];
  const cited = ids.filter((id) => inSection.includes(id));
  return quotationsOf(cited.length === 0 && inSection.length <= 2 ? inSection : cited);
}
