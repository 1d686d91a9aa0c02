/**
 * Exports `conformance` as `tabletproof/systems/vitest`. It declares a vitest test that checks a real store or backup
 * job, writes the same report as `certify`, and fails unless the system conforms.
 */

import { parse } from 'node:path';
import { test } from 'vitest';
import { expectKnownOptions } from '../../model/util/options.ts';
import { caseRecord } from '../../reports/cases/record.ts';
import { caseReport } from '../../reports/cases/report.ts';
import { caseDocument, casePlaces } from '../../reports/cases/view.ts';
import { writeDocument } from '../../reports/document/folder.ts';
import { screenText } from '../../reports/document/terminal.ts';
import { historyPlace, openReport } from '../../reports/folders/report.ts';
import { inform, withErrorsRedacted } from '../../reports/redactor.ts';
import { slug } from '../../reports/report.ts';
import { ownFolder } from '../../reports/vitest/ownFolder.ts';
import { realTimers } from '../../reports/vitest/realTimers.ts';
import { Violation } from '../../reports/vitest/violation.ts';
import { type SystemOptions, searchSystem, systemOptionNames } from './runner/checkSystem.ts';
import { reporting } from './runner/reporting.ts';
import { USUAL_TIME_MS } from './runner/target.ts';
import type { OpenSystem } from './scenarios/driver.ts';

/** What a test checks, and how thoroughly. */
export interface SystemConformanceOptions extends SystemOptions {
  readonly system: OpenSystem;
  /** How `replay` and `promote` find the same system, such as `system:conformance/valkey.ts`. */
  readonly replayTarget: string;
  /** The folder of the report; when absent, `tabletproof-report-`, the name of the driver's file, and a digest that no other test has. */
  readonly out?: string;
}

/** Declares a test that fails unless a real system conforms. It writes the same report as `certify`. */
export function conformance(settings: SystemConformanceOptions): void {
  expectKnownOptions('conformance()', settings, { ...systemOptionNames, system: true, out: true });
  const { system, replayTarget, out: given, ...options } = settings;
  const { name } = parse(replayTarget.replace(/^system:/, ''));
  const parts = [name, ...(options.suites ?? []), ...(options.properties ?? [])];
  // The kit has its own time limits, and a retry would hide a race.
  test(`${name} conforms`, { timeout: 0, retry: 0 }, async ({ task }) => {
    using _timers = realTimers();
    const out = given ?? ownFolder([slug(parts.join('-'))], task.id);
    using _folder = openReport(out, [...casePlaces, historyPlace]);
    const { target, result, seed } = await withErrorsRedacted(() =>
      searchSystem(system, { replayTarget, ...options, out }, USUAL_TIME_MS),
    );
    const record = caseRecord(reporting, target, result, { target: replayTarget, seed });
    const report = caseReport(reporting, record, { out, complete: true });
    writeDocument(caseDocument(report));
    const text = screenText(caseDocument(report), { page: 'report.html' });
    if (report.verdict !== 'conforms') throw new Violation(text);
    inform(text);
  });
}
