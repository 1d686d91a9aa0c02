/** Opens those parts of a target that the user has selected: the store, its backup service, or both. */

import { serviceBackups, serviceScenarios } from '../backups/service.ts';
import { HistoryFiles } from '../history/files.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { namedBy } from '../scenarios/fixedScenario.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import { JointTarget } from './jointTarget.ts';
import { NothingSelected, type Selection, SelectionError } from './plan.ts';
import type { TargetOptions } from './plannedTarget.ts';
import { SystemTarget } from './target.ts';

/** What a selection leaves of one part; undefined if it names only what belongs to the other. */
function selectionFor(isBackups: boolean, { suites, properties, scenarios }: Selection): Selection | undefined {
  const ids = propertiesOf(serviceBackups).map(({ id }) => id);
  const ofBackups = scenarios?.filter((text) => namedBy(text, serviceScenarios).length > 0);
  // A part of a title may fit scenarios of both. Only the open store can tell which scenarios it has.
  const ofStore = scenarios?.filter((text) => !serviceScenarios.some(({ id }) => id === text));
  const own = {
    suites: suites?.filter((suite) => (suite === serviceBackups.mainSubject) === isBackups),
    properties: properties?.filter((id) => ids.includes(id) === isBackups),
    ...(isBackups ? { scenarios: ofBackups } : { scenarios: ofStore, foundElsewhere: ofBackups }),
  };
  const isLeftOut =
    (suites?.length && !own.suites?.length) ||
    (properties?.length && !own.properties?.length) ||
    (scenarios?.length && !own.scenarios?.length);
  return isLeftOut ? undefined : own;
}

/** A part that `--property` or `--suite` leaves out is not opened, and so cannot object to the texts of `--scenario` that are its own. */
function expectWithinOnePart({ scenarios = [], ...promises }: Selection): void {
  const isBackups = selectionFor(true, promises) !== undefined;
  const isStore = selectionFor(false, promises) !== undefined;
  if (isBackups === isStore) return;
  const isOfBackups = (text: string): boolean =>
    isBackups ? namedBy(text, serviceScenarios).length > 0 : serviceScenarios.some(({ id }) => id === text);
  const stray = scenarios.find((text) => isOfBackups(text) !== isBackups);
  if (stray === undefined) return;
  const part = isBackups ? 'backup' : 'store';
  throw new SelectionError(`--property and --suite select only the ${part}, which has no scenario "${stray}"`);
}

/** Joins the parts once both are open. If one fails to open, the other is closed. */
async function joined(openings: readonly [store: Promise<SystemTarget>, backups: Promise<SystemTarget>]) {
  const outcomes = await Promise.allSettled(openings);
  const opened = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? outcome.value : []));
  const [store, backups] = opened;
  if (store && backups) return new JointTarget(store, [{ name: 'backup', target: backups }]);
  await Promise.all(opened.map((part) => part.close()));
  throw outcomes.findLast((outcome) => outcome.status === 'rejected')?.reason;
}

/** Unless several systems are known to fit beside each other, one part ends its system before the next starts one. */
async function madeRoom(part: SystemTarget): Promise<void> {
  if (part.lanes === 1) await part.finish();
}

function unlessNothingSelected(error: unknown): undefined {
  if (!(error instanceof NothingSelected)) throw error;
}

/**
 * Opens a system, together with its backup job if it has one. Only the parts that the options select are opened.
 * @param cases those that will be replayed, if the target is opened for that.
 * @throws as `SystemTarget.open` does.
 */
export async function openTarget(
  open: (nodes?: number) => unknown,
  openBackups: OpenSystem | undefined,
  options: TargetOptions,
  cases?: readonly unknown[],
): Promise<SystemTarget | JointTarget> {
  const isReplayed = (isBackups: boolean): boolean =>
    !cases?.length || cases.some((each) => (Object(each).system === serviceBackups.name) === isBackups);
  const ofStore = isReplayed(false) ? selectionFor(false, options) : undefined;
  const ofBackups = isReplayed(true) ? selectionFor(true, options) : undefined;
  if (openBackups !== undefined && !cases?.length) expectWithinOnePart(options);
  if (openBackups === undefined || ofBackups === undefined) return SystemTarget.open(open, options);
  const forBackups = { ...options, ...ofBackups, nemesis: undefined, firstSystems: 1 };
  if (ofStore === undefined) return SystemTarget.open(openBackups, forBackups);

  const files = new HistoryFiles(options);
  const { firstSystems = 1 } = options;
  const openStore = () =>
    SystemTarget.open(open, { ...options, ...ofStore, files, firstSystems: Math.max(1, firstSystems - 1) });
  const openJob = (foundElsewhere?: readonly string[]) =>
    SystemTarget.open(openBackups, { ...forBackups, files, foundElsewhere });
  const forBoth = ofStore.scenarios?.filter((text) => ofBackups.scenarios?.includes(text)) ?? [];
  if (forBoth.length === 0) {
    const job = openJob();
    return joined([firstSystems === 1 ? job.then(madeRoom).then(openStore) : openStore(), job]);
  }

  // Either part may turn out to have none of these. The other then runs alone, since histories say whether a run is joint.
  const store = await openStore().catch(unlessNothingSelected);
  if (store === undefined) return SystemTarget.open(openBackups, forBackups);
  const ofItsOwn = store.goals.flatMap(({ cases }) => cases);
  const job = madeRoom(store).then(() => openJob(forBoth.filter((text) => namedBy(text, ofItsOwn).length > 0)));
  const both = await joined([Promise.resolve(store), job]).catch(unlessNothingSelected);
  return both ?? SystemTarget.open(open, { ...options, ...ofStore });
}
