/** The words of the documentation, and the kit's translation of them. `…` marks what is left out. */
export type Excerpt = readonly [original: string, english: string];

/** Sentences that a demand rests on, beside the one that stands for each clause. Each name begins with its clause. */
export const furtherSentences: Readonly<Record<string, Excerpt>> = {
  'R01-create': [
    'テーブルを作成する際には、テーブルプロパティ replication_num を使用してテーブルのレプリカ数を指定する必要があります(デフォルト値: 3)。',
    'When a table is created, its property replication_num gives the number of replicas (3 by default).',
  ],
  'R01-clone': [
    'レプリカのいずれかが故障した場合、StarRocks は他の BE ノードから健全なレプリカを部分的または完全にクローンして、故障したレプリカを修復します。',
    'If a replica fails, StarRocks repairs it by cloning a healthy one from another BE node, in part or in full.',
  ],
  'R03-values': [
    'MAJORITY: デフォルト値。データレプリカの大多数がロード成功を返すと、StarRocks はロードタスク成功を返します。それ以外の場合、StarRocks はロードタスク失敗を返します。…ONE: データレプリカのいずれかがロード成功を返すと、…ALL: すべてのデータレプリカがロード成功を返すと、…',
    'MAJORITY: the default. When most replicas report success, StarRocks reports that the load has succeeded, and otherwise that it has failed. … ONE: when any replica reports success, … ALL: when all replicas report success, …',
  ],
  'R07-place': [
    'データバージョンが遅れているレプリカの場合、FE は故障したレプリカを保存している BE 実行ノードにインクリメンタルクローンタスクを割り当て…',
    'For a replica whose version is behind, the FE gives an incremental clone task to the BE node that stores the faulty replica …',
  ],
  'R08-when': [
    'BE ノードがハートビートを受信できない場合やクラスターから削除された場合、またはレプリカがインクリメンタルクローンで修復できないほど遅れている場合、StarRocks はフルクローンを実行して失われたレプリカを修復します。',
    'If a BE node receives no heartbeats or was removed from the cluster, or a replica is too far behind for an incremental clone, StarRocks repairs the lost replica with a full clone.',
  ],
  'R09-queue': [
    '修復が必要な tablet レプリカを検出した後、FE は tablet スケジューリングタスクを生成し、タスクをスケジューリングタスクキューに追加します。',
    'Having found a replica that needs repair, the FE makes a scheduling task and adds it to the queue.',
  ],
  'R15-inconsistent': [
    'クラスター内のすべての tablet のステータスを確認します。…InconsistentTabletNum: レプリカが不一致の tablet の数を示します。',
    'Check the status of all tablets in the cluster. … InconsistentTabletNum: shows how many tablets have replicas that disagree.',
  ],
  'R20-names': [
    '返された結果は、tablet のデータベース、テーブル、パーティション、およびインデックス(Rollup)に関する詳細情報を示します。',
    'The result shows the database, table, partition and index (rollup) of the tablet.',
  ],
  'R23-automatic': [
    'StarRocks は BE ノード間で tablet を自動的にバランスします。',
    'StarRocks balances tablets across BE nodes automatically.',
  ],
  'R26-line': [
    '使用率が 50% から 75% の間の場合、capacityCoefficient は次の式に基づいてスムーズに増加します:…capacityCoefficient= 2 * Disk utilization - 0.5',
    'Between 50% and 75%, capacityCoefficient rises smoothly by this formula: … capacityCoefficient = 2 * Disk utilization - 0.5',
  ],
  'R28-states': [
    'State: スケジューリングタスクの状態。有効な値:PENDING、RUNNING、FINISHED、CANCELLED、TIMEOUT、および UNEXPECTED。',
    'State: the state of the task. Valid values: PENDING, RUNNING, FINISHED, CANCELLED, TIMEOUT and UNEXPECTED.',
  ],
  'R28-ends': [
    'SrcBe: ソース BE ノードの ID。…SrcPath: ソース BE ノードへのパスのハッシュ値。…DestBe: デスティネーション BE ノードの ID。…DestPath: デスティネーション BE ノードへのパスのハッシュ値。',
    'SrcBe: the id of the source BE node. … SrcPath: the hash of the path there. … DestBe: the id of the destination BE node. … DestPath: the hash of the path there.',
  ],
  'R29-full': [
    'BE ノード上のすべてのスロットが占有されている場合、StarRocks はそのノードへのタスクのスケジューリングを停止します。',
    'When all slots of a BE node are taken, StarRocks stops scheduling tasks to that node.',
  ],
  'S02-statements': [
    'この機能を有効にするには、次のステートメントを使用します。…ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON…無効にするには、次のステートメントを使用します。…ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF',
    'To switch the feature on, use this statement: … ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON … To switch it off, use this one: … ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF',
  ],
  'S08-type': [
    'スナップショットのタイプ。現在、automated のみ利用可能です。',
    '[snapshot_type:] The type of the snapshot. For now there is only automated.',
  ],
  'S09-times': [
    'ジョブが作成された時間。…ジョブが終了した時間。',
    '[created_time:] The time at which the job was created. … [finished_time:] The time at which the job ended.',
  ],
  'S09-error': [
    'ジョブのエラーメッセージ（ある場合）。',
    '[error_message:] The error message of the job, if there is one.',
  ],
  'S13-paths': [
    'スナップショットの URI。…例 1: s3://…/meta/image/automated_cluster_snapshot_1704038400000…例 2: s3://…/meta',
    'The URI of the snapshot. … Example 1: s3://…/meta/image/automated_cluster_snapshot_1704038400000 … Example 2: s3://…/meta',
  ],
  'S13-template': ['cluster_snapshot.yaml のテンプレート:', 'The template of cluster_snapshot.yaml:'],
  'S14-optional': [
    '[オプション] スナップショットが復元される新しいクラスタのノード情報。',
    '[Optional] The nodes of the new cluster to which the snapshot is restored.',
  ],
};
