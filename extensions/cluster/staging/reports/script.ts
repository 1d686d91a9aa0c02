import { tableOf } from '../../../../adapters/starrocks/statements/quoting.ts';
import type { ClientSymptom, PlayedStep } from '../../../../engine/index.ts';
import { definitionOf } from '../../../../model/commands/definitions.ts';
import { eventOf } from '../../../../model/commands/unmodelled.ts';
import { Cluster } from '../../../../properties/questions/index.ts';
import { plain } from '../../../../reports/text.ts';
import type { StagedRun } from '../stage.ts';
import { DATABASE, expanded, functionsFor, hasMark, word } from './shell.ts';
import { ScriptSteps, sqlLine } from './steps.ts';

/** A script for bash that repeats a run without the kit. */
export interface BugScript {
  readonly text: string;
  /** It adds so many backends, which must be running already. */
  readonly spares: number;
  /** It waits for no situation after this time. */
  readonly limitSeconds: number;
  /** Whether it checks for the bug itself, and then ends with 1. Otherwise it only prints the answers. */
  readonly isChecking: boolean;
}

/** So long a script gives the cluster to recover. */
const RECOVERY_SECONDS = 30;

/** The script of a run, or why there is none. */
export function bugScriptOf(run: StagedRun): BugScript | string {
  const { proof } = run;
  const isLasting = proof !== undefined && run.lasting.includes(proof);
  const steps = [...run.steps, ...(isLasting ? run.remedies : [])];
  if (hasMark(steps.map(({ command }) => command))) return 'the fixture holds a character that no script can';
  const writer = new ScriptSteps();
  const body = [sqlLine(`CREATE DATABASE ${DATABASE}`)];
  for (const step of steps) {
    const lines = writer.linesOf(step);
    if (lines === undefined) return `${eventOf(step.command)} cannot be done by hand`;
    body.push(...(lines.length === 0 ? [] : titleOf(step)), ...lines);
  }
  const last = steps.at(-1);
  if (isLasting) body.push(`sleep ${RECOVERY_SECONDS}`);
  if (proof !== undefined && last !== undefined)
    body.push('', "echo '== check'", ...checkOf(proof, last, writer), "echo 'the bug has not shown'");
  const limitSeconds = 120 + 2 * Math.ceil((last?.after.nowMs ?? 0) / 1000);
  const head = [
    '#!/bin/bash',
    `: "\${FE:?}" "\${STARROCKS:=/opt/starrocks}" "\${RSH:=ssh}" "\${LIMIT:=${limitSeconds}}"`,
  ];
  const text = [...head, ...functionsFor(body), '', ...body, ''].join('\n');
  return { text, spares: writer.backends.spares, limitSeconds, isChecking: proof !== undefined };
}

function titleOf({ command }: PlayedStep): readonly string[] {
  return command.do === 'advance' ? [] : ['', `echo ${word(`== ${plain(definitionOf(command.do).words(command))}`)}`];
}

function checkOf({ kind, subject, owed }: ClientSymptom, last: PlayedStep, writer: ScriptSteps): readonly string[] {
  const table = tableOf(subject, DATABASE);
  const shows = (text: string): string => `bug_shows ${word(text)}`;
  const partitions = Cluster.table(last.after, subject)?.partitions.map(({ name }) => name) ?? [];
  const [load = ''] =
    writer.linesOf({
      ...last,
      before: last.after,
      command: { do: 'load', load: 'later1', table: subject, partitions },
    }) ?? [];
  const query = sqlLine(`SELECT p, k, v FROM ${table}`);
  const count = `cut -f 3 <<<"$rows" | grep -cxF -e ${word(owed?.load ?? '')}`;
  const read = sqlLine(`SELECT p, k, v FROM ${table} TABLET(${expanded('$tablet')}) REPLICA(${expanded('$replica')})`);
  const status = word(`ADMIN SHOW REPLICA STATUS FROM ${table}`);
  const checks: Record<ClientSymptom['kind'], readonly string[]> = {
    rows: [
      load,
      `rows=$(${query} -N) && echo "$rows" &&`,
      `  [ "$(${count})" -lt ${owed?.rows} ] && ${shows(`the acknowledged rows of ${owed?.load} are missing`)}`,
    ],
    query: [`${query} || ${shows('the table cannot be read')}`],
    replica: [
      'while read -r tablet replica _; do',
      `  ${read} || ${shows('a replica that is shown as OK cannot be read')}`,
      `done < <(columns ${status} 'TabletId ReplicaId IsBad State Status' | grep 'false NORMAL OK')`,
    ],
    load: [`${load} | grep VISIBLE || ${shows('a new load does not become visible')}`],
    alter: [
      `columns "SHOW PROC '/dbs/${DATABASE}'" 'TableName State' | grep -v NORMAL && ${shows('the alter does not end')}`,
    ],
    health: [
      `columns ${status} 'IsBad State Status' 2>&1 | grep -v 'false NORMAL OK' && ${shows('a tablet is not repaired')}`,
    ],
    decommission: [
      `columns 'SHOW BACKENDS' 'IP SystemDecommissioned' | grep true && ${shows('the decommission does not end')}`,
    ],
  };
  // Without a frontend every check would fail.
  return ["sql 'SHOW FRONTENDS' >/dev/null || exit 2", ...checks[kind]];
}
