import type { Command } from 'commander';
import { TargetError } from '../../adapters/adapter.ts';
import type { Check, Finding } from '../../adapters/check.ts';
import type { TargetChoices } from '../../reports/cases/kind.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { withNemesis } from '../cases/nemesis.ts';
import { type Session, withSession } from '../cases/session.ts';
import { withSimulate } from '../cases/simulate.ts';
import { caseTargetFor, nameAfterScheme } from '../cases/targets.ts';
import { withConfiguredTarget } from '../certifying/configuredTarget.ts';
import { type Context, print } from '../context.ts';
import { capabilityChecks } from '../doctor/checks.ts';
import { exits } from '../exits.ts';
import { closedOnInterrupt, untilInterrupt } from '../interrupt.ts';
import { type OutputOptions, type ProfileOptions, withFormat, withProfile, withTarget } from '../options.ts';
import { announced } from '../progress.ts';
import { PASSWORD_VARIABLE } from '../secrets.ts';
import { openTarget, parseTarget } from '../targets/registry.ts';
import type { OpenTarget } from '../targets/target.ts';
import { type TargetOptions, wishesOf } from '../targets/wishes.ts';

type DoctorOptions = OutputOptions & ProfileOptions & TargetOptions & Pick<TargetChoices, 'nemesis' | 'simulate'>;

/** What was looked at and found; holds no secret. */
type Line = Finding & { readonly check: string };

/** `doctor`: looks at a target before it is judged, and tries what its adapter says that it can do. */
export function defineDoctor(command: Command, context: Context): void {
  withSimulate(withNemesis(withConfiguredTarget(withTarget(command))));
  withFormat(withProfile(command)).action(async (options: DoctorOptions) => {
    const isProfileGiven = command.getOptionValueSource('profile') !== 'default';
    const entry = caseTargetFor(options.target);
    const conclude = (lines: readonly Line[]): void => {
      print(context, options.format, { checks: lines }, () => checksText(lines));
      context.exitWith(codeOf(lines));
    };
    if (entry === undefined) return conclude(await examine(options, isProfileGiven, context));
    // After an interrupt the process ends with the session, so the table is printed within it.
    await withSession((await entry.load()).kind, (session) =>
      examineCases(session, nameAfterScheme(options.target, entry), options, context).then(conclude),
    );
  });
}

async function examine(options: DoctorOptions, isProfileGiven: boolean, context: Context): Promise<readonly Line[]> {
  const spec = parseTarget(options.target, context.env);
  let target: OpenTarget;
  try {
    const tell = (line: string): void => void context.stderr.write(`${line}\n`);
    const wishes = { ...(await wishesOf(options, context.env)), isProfileGiven, tell, terminal: context.stderr };
    target = await announced(context.stderr, `opening ${spec.name}`, () =>
      closedOnInterrupt(openTarget(spec, options.profile, options.allowDestructive === true, wishes)),
    );
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    // A target that answers, but cannot be judged like this, says itself what is missing.
    if (error.fault === 'unable') return [{ check: CONNECTION, level: 'failure', found: error.message }];
    const advice = `check that the target runs, its address and user, and the password in ${PASSWORD_VARIABLE}`;
    return [{ check: CONNECTION, level: 'failure', found: error.message, advice }];
  }
  try {
    const { adapter } = target;
    const profile = adapter.inForce ?? options.profile;
    const found = `${adapter.target}, checked against ${profile.name}`;
    const checks = [...(target.checks ?? []), ...capabilityChecks(adapter, profile)];
    return [{ check: CONNECTION, level: 'ok', found }, ...(await runAll(checks, context))];
  } finally {
    await target.close();
  }
}

/** A target with its own kind of case brings its own checks. */
async function examineCases(
  { open, signal }: Session,
  name: string,
  { target, nemesis, simulate }: DoctorOptions,
  context: Context,
): Promise<readonly Line[]> {
  try {
    const { checks = [], properties } = await open(name, { purpose: 'doctor', nemesis, simulate });
    const found = `${target}, checked for ${properties.map(({ id }) => id).join(', ')}`;
    const done: Line[] = [];
    const lines = await untilInterrupt(signal, runAll(checks, context, done), () => [...done, INTERRUPTED]);
    return [{ check: CONNECTION, level: 'ok', found }, ...lines];
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    return [{ check: CONNECTION, level: 'failure', found: error.message }];
  }
}

const CONNECTION = 'connection';
const INTERRUPTED: Line = { check: 'not tried', level: 'warning', found: 'the rest, since the run was interrupted' };

/** @param lines gets each line as soon as it is known. */
async function runAll(checks: readonly Check[], { stderr }: Context, lines: Line[] = []): Promise<readonly Line[]> {
  for (const [nth, { name, needs, run }] of checks.entries()) {
    if (isFailed(lines, needs)) continue;
    const finding = await announced(stderr, `trying ${nth + 1}/${checks.length}: ${name}`, () => findingOf(run));
    lines.push({ check: name, ...finding });
  }
  return [...lines, ...notTried(checks, lines)];
}

function isFailed(lines: readonly Line[], name: string | undefined): boolean {
  return lines.some(({ check, level }) => check === name && level === 'failure');
}

/** One line for all that could only have failed for the same reason. */
function notTried(checks: readonly Check[], lines: readonly Line[]): readonly Line[] {
  const left = checks.filter(({ needs }) => isFailed(lines, needs));
  const needs = [...new Set(left.map((check) => check.needs))].join(', ');
  if (left.length === 0) return [];
  const found = left.map(({ name }) => name).join(', ');
  return [{ check: 'not tried', level: 'warning', found, advice: `fix this first: ${needs}` }];
}

/** A target that breaks off in one check may still answer in the next. */
async function findingOf(run: Check['run']): Promise<Finding> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    return { level: 'failure', found: error.message };
  }
}

function checksText(lines: readonly Line[]): string {
  const rows = lines.map(({ check, level, found, advice }) => [
    level,
    check,
    advice === undefined ? found : `${found} (${advice})`,
  ]);
  return alignedTable(['result', 'check', 'found'], rows);
}

function codeOf(lines: readonly Line[]): number {
  const failed = lines.filter(({ level }) => level === 'failure');
  if (failed.some(({ check }) => check === CONNECTION)) return exits.unavailable;
  return failed.length > 0 ? exits.violates : exits.conforms;
}
