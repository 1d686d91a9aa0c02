/** Opens those parts of a target that the user has selected: its stores, and the backup service of each. */

import { TargetError } from '../../../adapters/adapter.ts';
import { idWithinPart, partNamedBy } from '../../../engine/search/index.ts';
import { serviceBackups, serviceScenarios } from '../backups/service.ts';
import { withNemesis } from '../drivers/withFaults.ts';
import { partLabel } from '../history/events.ts';
import { HistoryFiles } from '../history/files.ts';
import type { NamedStore, OpenSystem } from '../scenarios/driver.ts';
import { namedBy } from '../scenarios/fixedScenario.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import { type AbsentPart, JointTarget, type TargetPart } from './jointTarget.ts';
import { NothingSelected, noSuchScenario, type Selection, SelectionError } from './plan.ts';
import type { TargetOptions } from './plannedTarget.ts';
import { SystemTarget } from './target.ts';

/** A part that is not open yet. */
interface Part extends Omit<TargetPart, 'target'>, Pick<NamedStore, 'prepare'> {
  readonly open: (nodes?: number) => unknown;
}

/** The same, with what the user's options leave of it. */
interface SelectedPart extends Part {
  readonly selection: Selection;
}

/** What a system has beside the store that its own function opens. */
export type FurtherParts = Pick<OpenSystem, 'backups' | 'stores'>;

async function partsOf(open: Part['open'], further: FurtherParts, { nemesis }: Selection): Promise<readonly Part[]> {
  const [first, ...others] = (await further.stores?.()) ?? [];
  const stores = [
    { name: first?.name, open, backups: further.backups, prepare: first?.prepare },
    ...others.map(({ system, ...store }) => ({
      ...store,
      open: withNemesis(system, nemesis),
      backups: system.backups,
    })),
  ];
  const parts: Part[] = [];
  for (const { backups, ...store } of stores) {
    const job = await backups?.();
    parts.push({ ...store, isBackup: false }, ...(job ? [{ ...store, isBackup: true, open: job }] : []));
  }
  return parts;
}

/** The store that a text such as `cache:DU-1` is meant for. The command line puts the ids of properties into capitals. */
function storeNamedBy(text: string, parts: readonly Part[]): string | undefined {
  return parts.find(({ name }) => name !== undefined && name.toLowerCase() === partNamedBy(text)?.toLowerCase())?.name;
}

/** The texts that are meant for one store or for all, as that store knows them. */
function textsFor(name: string | undefined, texts: readonly string[] | undefined, parts: readonly Part[]) {
  return texts?.flatMap((text) => {
    const meant = storeNamedBy(text, parts);
    if (meant === undefined) return text;
    return meant === name ? idWithinPart(text).trim() : [];
  });
}

/** What a selection leaves of one part; undefined if it names only what belongs to others. */
function selectionFor(part: Omit<Part, 'open'>, given: Selection, parts: readonly Part[]): Selection | undefined {
  const { name, isBackup } = part;
  const ids = propertiesOf(serviceBackups).map(({ id }) => id);
  // A part of a title may fit scenarios of both kinds. Only an open store can tell which scenarios it has.
  const mayFit = (text: string): boolean =>
    isBackup ? namedBy(text, serviceScenarios).length > 0 : !serviceScenarios.some(({ id }) => id === text);
  const own = {
    suites: given.suites?.filter((suite) => (suite === serviceBackups.mainSubject) === isBackup),
    properties: textsFor(name, given.properties, parts)?.filter((id) => ids.includes(id) === isBackup),
    scenarios: textsFor(name, given.scenarios, parts)?.filter(mayFit),
  };
  const isLeftOut = (['suites', 'properties', 'scenarios'] as const).some(
    (key) => given[key]?.length && !own[key]?.length,
  );
  return isLeftOut ? undefined : { ...own, foundElsewhere: own.scenarios, ...(isBackup && { nemesis: undefined }) };
}

/** A part that `--property` or `--suite` leaves out is not opened, and so cannot object to the texts of `--scenario` that are its own. */
function expectWithinOneKind({ scenarios = [], ...promises }: Selection, parts: readonly Part[]): void {
  const kinds = new Set(parts.flatMap((part) => (selectionFor(part, promises, parts) ? part.isBackup : [])));
  if (kinds.size !== 1 || !parts.some(({ isBackup }) => isBackup)) return;
  const isBackups = kinds.has(true);
  const isOfBackups = (text: string): boolean =>
    isBackups ? namedBy(text, serviceScenarios).length > 0 : serviceScenarios.some(({ id }) => id === text);
  const stray = scenarios.find((text) => isOfBackups(idWithinPart(text).trim()) !== isBackups);
  if (stray === undefined) return;
  const part = isBackups ? 'backup' : 'store';
  throw new SelectionError(`--property and --suite select only the ${part}, which has no scenario "${stray}"`);
}

/** A text of `--scenario` that no open part has a scenario for. */
function strayText(
  { scenarios = [] }: Selection,
  opened: readonly (SelectedPart & TargetPart)[],
  all: readonly Part[],
) {
  return scenarios.find((text) =>
    opened.every(({ name, selection, target }) => {
      const [own] = textsFor(name, [text], all) ?? [];
      return own === undefined || !selection.scenarios?.includes(own) || target.plan.strayTexts.includes(own);
    }),
  );
}

/** The parts that one of these cases belongs to. All are opened for a case that fits none, so that it is told why. */
function replaying(parts: readonly Part[], cases: readonly unknown[]): readonly Part[] {
  const owners = parts.filter(({ name, isBackup }) =>
    cases.some((each) => {
      const { system, part = parts[0]?.name } = Object(each);
      return (name === undefined || name === part) && (system === serviceBackups.name) === isBackup;
    }),
  );
  return owners.length > 0 ? owners : parts.slice(0, 1);
}

/** What has become of the attempt to open a part. */
type Opening = SelectedPart & { readonly target?: SystemTarget; readonly error?: unknown };

/**
 * Opens the parts side by side if several systems are known to fit. Otherwise each ends its system before the next
 * starts one, and the part that runs first is opened last.
 */
async function openedAll(parts: readonly SelectedPart[], options: TargetOptions): Promise<readonly Opening[]> {
  const { firstSystems = 1 } = options;
  const stores = parts.filter(({ isBackup }) => !isBackup).length;
  const forEachStore = Math.max(1, Math.ceil((firstSystems - (parts.length - stores)) / stores));
  async function opening(part: SelectedPart): Promise<Opening> {
    const own = { ...options, ...part.selection, part: part.name, firstSystems: part.isBackup ? 1 : forEachStore };
    try {
      await part.prepare?.();
      return { ...part, target: await SystemTarget.open(part.open, own) };
    } catch (error) {
      return { ...part, error };
    }
  }
  if (firstSystems > 1) return Promise.all(parts.map(opening));
  const openings: Opening[] = [];
  for (const part of parts.toReversed()) {
    const last = openings[0]?.target;
    if (last?.lanes === 1) await last.finish();
    openings.unshift(await opening(part));
  }
  return openings;
}

/**
 * Opens a system with all its parts that the options select. If one of several stores cannot be opened, the others
 * are checked all the same, and the run cannot conform.
 * @param cases those that will be replayed, if the target is opened for that.
 * @throws as `SystemTarget.open` does.
 */
export async function openTarget(
  open: (nodes?: number) => unknown,
  further: FurtherParts,
  options: TargetOptions,
  cases: readonly unknown[] = [],
): Promise<SystemTarget | JointTarget> {
  const all = await partsOf(open, further, options);
  if (all.length === 1) return SystemTarget.open(open, options);
  if (cases.length === 0) expectWithinOneKind(options, all);
  const selected = (cases.length === 0 ? all : replaying(all, cases)).flatMap((part) => {
    const selection = selectionFor(part, options, all);
    return selection === undefined ? [] : { ...part, selection };
  });

  // The histories name the parts of their run, which are known only once all have been opened.
  let planned: readonly Opening[] = [];
  const partsOfRun = () => planned.map(({ name, isBackup }) => partLabel(name, isBackup));
  const openings = await openedAll(selected, { ...options, files: new HistoryFiles(options), partsOfRun });
  planned = openings.filter(({ error }) => !(error instanceof NothingSelected));
  const failed = planned.filter(({ target }) => target === undefined);
  const isBroken = (name: string | undefined): boolean => failed.some((each) => each.name === name);
  const opened = planned.flatMap(({ target, ...part }) => (target ? { ...part, target } : []));
  const [first, ...others] = opened.filter(({ name }) => !isBroken(name));
  const fatal = failed.find(({ error }) => first === undefined || !(error instanceof TargetError));
  const stray = failed.length === 0 ? strayText(options, opened, all) : undefined;
  if (first === undefined || fatal !== undefined || stray !== undefined) {
    await Promise.all(opened.map(({ target }) => target.close()));
    if (fatal !== undefined) throw fatal.error;
    throw stray === undefined ? new SelectionError('these options select no part') : noSuchScenario(stray);
  }
  await Promise.all(opened.filter(({ name }) => isBroken(name)).map(({ target }) => target.close()));

  if (first.name === undefined && others.length === 0) return first.target;
  const absent = all.flatMap(({ name, isBackup }): AbsentPart | readonly AbsentPart[] => {
    if (name === undefined || isBackup || [first, ...others].some((each) => each.name === name)) return [];
    const { error } = failed.find((each) => each.name === name) ?? {};
    return error instanceof TargetError ? { name, problem: error.message } : { name };
  });
  return new JointTarget([first, ...others], { absent, firstName: all[0]?.name, jobs: options.jobs });
}
