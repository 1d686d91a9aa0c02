/** `certify --target recording:` on the histories of a system. */
import { existsSync, realpathSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Command } from 'commander';
import { recheck } from '../../extensions/systems/runner/recheck.ts';
import { reporting } from '../../extensions/systems/runner/reporting.ts';
import { HISTORY_FOLDER, historiesAt } from '../../reports/cases/histories.ts';
import { caseRecord } from '../../reports/cases/record.ts';
import { expectReportFolder } from '../../reports/folder.ts';
import { publishRecord } from '../cases/publish.ts';
import type { Io } from '../context.ts';
import { expectOnly } from '../options.ts';
import { type ReportingOptions, reportingOptions } from '../reporting.ts';

/** Checks the histories at a path, writes the report, and gives the exit code. */
export async function certifyHistories(path: string, command: Command, io: Io): Promise<number> {
  expectOnly(command, ['target', 'config', ...reportingOptions], 'a stored history');
  const options = command.opts<ReportingOptions & { readonly target: string }>();
  const [histories, own] = [historiesAt(path), join(options.out, HISTORY_FOLDER)];
  expectReportFolder(options.out);
  const { target, result, seed, kit } = await recheck(histories);
  // Checking one history of a report must not cost that report its others.
  const isWithin = existsSync(own) && realpathSync(path).startsWith(realpathSync(options.out) + sep);
  const record = { ...caseRecord(reporting, target, result, { target: options.target, seed }), kit };
  return publishRecord(reporting, record, options, io, new Map([...(isWithin ? historiesAt(own) : []), ...histories]));
}
