/* Every statement that is ever shown. None destroys data, so that no text, however misleading, can make the kit advise one that does. */

/** A statement that only reads. */
export type Reading = `${'SHOW' | 'ADMIN SHOW' | 'SELECT'} ${string}`;

/** The settings that a remedy may change. */
export type Setting =
  | `tablet_sched_${'disable_balance' | 'max_balancing_tablets' | 'slot_num_per_path'}`
  | `tablet_sched_${'max_scheduling_tablets' | 'checker_interval_seconds' | 'repair_delay_factor_second'}`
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
  /(?:TRUNCATE|DROP)(?:`\w| \/\*| \S+\.\w| (?:TABLE|DATABASE|PARTITION|BACKEND|COLUMN|TEMPORARY|MATERIALIZED|STORAGE)\b)/,
  /(?:DELETE FROM|INSERT OVERWRITE|UPDATE \S+ SET|REPLACE PARTITION|RESTORE (?:SNAPSHOT|TABLE|DATABASE))\b/,
  /(?<!SHOW )(?:ALTER (?:SYSTEM|TABLE|DATABASE)|ADMIN (?:SET|REPAIR|EXECUTE|CLEAN)|SET (?:REPLICA|GLOBAL))\b/,
  /(?:rm|rmdir|shred|mkfs|meta_tool)\b(?!-)|\w*(?:empty_tablet|failure_recovery|reset_election|ignore_load_tablet)\w*\W*(?:=|to\b)/,
];

/** A statement may follow an escaped line end. It ends with its sentence, or where the cause of its failure begins. */
const changing = new RegExp(
  String.raw`(?:\b|(?<=\\[nrt]))(?:${changes.map(({ source }) => source.replaceAll(' ', String.raw`(?:\s|\\+[nrt])+`)).join('|')}).*?(?=[.;:] |, [a-z]+ [a-z]|,? (?:failed|because|due to|err\w*|reason)\b|[.;]?$)`,
  'gi',
);

/** A quotation without the statements and commands in it that destroy data if somebody copies them. Its other words stay. */
export function withoutChanges(line: string): string {
  return line.replace(changing, '[left out: it may destroy data]');
}
