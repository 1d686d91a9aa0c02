/* The columns that can show trouble, each with what it shows while all is well. Other columns are not checked. */

const cells: readonly (readonly [columns: RegExp, normal: RegExp])[] = [
  [/^(?:Alive|Join|IsStable|IsSync|Enabled|Available|Balanced|Is_?Active)$/i, /^true$/i],
  [/^(?:\w*Decommissioned|IsBad|IsSetBadForce|IsErrorState)$/i, /^false$/i],
  [/^(?:IsConsistent|TabletBalanced|BackendDiskBalanceStat)$/i, /^(?:true|N\/A|\{"balanced": ?true\}|)$/i],
  [/^(?:Unhealthy|Inconsistent|ErrorState)TabletNum$/i, /^0$/],
  [/^La?stFailedVersion$/i, /^-1$/],
  [/^(?:(?:Unhealthy|Inconsistent|ErrorState)Tablets|Err(?:or)?_?(?:Msg|Message))$/i, /^(?:\[ ?\]|N\/A|)$/],
  [
    /^(?:(?:\w+_|Job|Txn|Transaction)?Stat(?:e|us)|StatusCode)$/i,
    /^(?:\[?OK\]?|NORMAL|ONLINE|RUNNING|FINISHED|SUCCESS|VISIBLE|\{(?:"lastSuccessReportTabletsTime": ?"(?:[\d :-]{19}|N\/A)")?\})$/i,
  ],
  [/^Role$/i, /^(?:LEADER|MASTER|FOLLOWER|OBSERVER)$/],
  [/^DataCacheMetrics$/i, /^(?:N\/A$|Status: (?:Normal|Disabled))/i],
  // Below 90 %, and fewer than half of the versions at which a tablet refuses loads.
  [/Used(?:Pct|Percent)$/i, /^(?:-?[1-8]?\d(?:\.\d+)? ?%?|N\/A)$/],
  [/^(?:VersionCount|VersionNum|NUM_VERSION|MaxCS)$/i, /^(?:-1|[1-4]?\d?\d(?:\.\d+)?)$/],
  [/^(?:LastHeartbeat|(?:Avail|Total)Capacity|(?:Heartbeat|Be|Http|Brpc)Port)$/i, /^[\d.][\d :.T-]*(?:[KMGTP]?B)?$/],
  // People write their remarks next to the name of a node.
  [/^(?:IP|Host|HostName|BackendId)$/i, /^\S*$/],
];

/** What this column shows in a cluster that is well; undefined if it is not checked. */
export function normalIn(column: string): RegExp | undefined {
  return cells.find(([columns]) => columns.test(column))?.[1];
}
