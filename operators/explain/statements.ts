/* Every statement that is ever shown. None destroys data, so that no text, however misleading, can make the kit advise one that does. */

/** A statement that only reads. */
export type Reading = `${'SHOW' | 'ADMIN SHOW' | 'SELECT'} ${string}`;

/** The settings that a remedy may change. */
export type Setting =
  | `tablet_sched_${'disable_balance' | 'max_balancing_tablets' | 'slot_num_per_path'}`
  | `tablet_sched_balance_load_${'disk_safe' | 'score'}_threshold`
  | `tablet_sched_${'min' | 'max'}_clone_task_timeout_sec`
  // The frontend itself then checks that the backend has nothing that is needed.
  | 'drop_backend_after_decommission';

/** All that a remedy can be made of. */
export type Statement =
  | Reading
  | `${'ALTER SYSTEM ADD' | 'CANCEL DECOMMISSION'} BACKEND ${string}`
  | 'ALTER SYSTEM CLEAN TABLET SCHEDULER QUEUE'
  | `CANCEL ALTER TABLE ${'COLUMN' | 'ROLLUP' | 'OPTIMIZE'} FROM ${string}`
  | `ADMIN SET FRONTEND CONFIG ("${Setting}" = "${number | boolean}")`
  | `ADMIN SET REPLICA STATUS PROPERTIES (${string}, "status" = "ok")`
  | `ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON STORAGE VOLUME ${string}`;

const changes = [
  /(?<!unable to )\b(?:(?:truncat|delet|overwrit|purg|wip|eras)(?:e|ing)|drop(?:ping)?|force)\b(?!-|`\W|`$)/,
  /\b(?:rm|rmdir|unlink|shred|mkfs|meta_tool|re-?(?:create|format|install)|SWAP WITH)\b|删除|清空/,
  /\b(?:remove|clear|clean|format) (?:\S+ ){0,3}?(?:\/|director|folder|file|meta|storage|data|disk|table\b|partition)/,
  /(?<!SHOW )\b(?:ALTER (?:SYSTEM|TABLE|DATABASE)|ADMIN (?:SET|REPAIR|EXECUTE)|SET (?:REPLICA|PARTITION|GLOBAL))\b/,
  /\b(?:RESTORE (?:SNAPSHOT|TABLE|DATABASE)|REPLACE PARTITION|UPDATE \S+ SET|CLEAN TRASH|SNAPSHOT OFF)\b/,
  /\w*(?:empty_tablet|failure_recovery|reset_election|ignore_load_tablet)|\bstatus\W{1,6}bad\b|\b(?:set|mark)\w* (?:\S+ ){0,4}bad\b/,
];
const changing = new RegExp(`(?:${changes.map(({ source }) => source).join('|')}).*?(?=[.;] |[.;]?$)`, 'gi');

/** Messages of StarRocks and notes in a paste give such advice too. It is cut from its first word to the end of its sentence. */
export function withoutChanges(line: string): string {
  return line.replace(changing, '[left out: it may destroy data]');
}
