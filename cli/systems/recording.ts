/** `certify --target recording:` on the histories of a system. */

import { existsSync, realpathSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Command } from 'commander';
import { recheck } from '../../extensions/systems/runner/recheck.ts';
import { reporting } from '../../extensions/systems/runner/reporting.ts';
import { HISTORY_FOLDER, historiesAt } from '../../reports/cases/histories.ts';
import { caseRecord } from '../../reports/cases/record.ts';
import { caseReport } from '../../reports/cases/report.ts';
import { caseDocument, casePlaces } from '../../reports/cases/view.ts';
import { openReport } from '../../reports/folders/report.ts';
import { datedList } from '../cases/deviations.ts';
import { type DeviationOptions, givenDeviations, listOptions } from '../certifying/deviations.ts';
import type { Io } from '../context.ts';
import { expectOnly } from '../options.ts';
import { publishDocument } from '../publishing.ts';
import { formatPlaces, type ReportingOptions, reportingOptions } from '../reporting.ts';

/** Checks the histories at a path, writes the report, and gives the exit code. */
export async function certifyHistories(path: string, command: Command, io: Io): Promise<number> {
  expectOnly(command, ['target', 'config', ...listOptions, ...reportingOptions], 'a stored history');
  const options = command.opts<ReportingOptions & DeviationOptions & { readonly target: string }>();
  const listed = datedList(givenDeviations(options), undefined, io);
  const [histories, own] = [historiesAt(path), join(options.out, HISTORY_FOLDER)];
  // Checking one history of a report must not cost that report its others.
  const isWithin = existsSync(own) && realpathSync(path).startsWith(realpathSync(options.out) + sep);
  const stored = new Map([...(isWithin ? historiesAt(own) : []), ...histories]);
  const places = [...casePlaces, ...formatPlaces(options, io), ...stored.keys()];
  using _folder = openReport(options.out, places, isWithin ? stored.keys() : []);
  const { target, result, seed, kit } = await recheck(histories);
  const record = { ...caseRecord(reporting, target, result, { target: options.target, seed }), kit };
  const report = caseReport(reporting, record, { out: options.out, listed, complete: true });
  return await publishDocument(caseDocument(report, stored), options, io);
}
