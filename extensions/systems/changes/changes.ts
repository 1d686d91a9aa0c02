/**
 * Says what to change after a search on a store. For a compose file it proposes settings, tries them, and measures
 * their price. Only what has also passed its rehearsal on a cluster with data comes with a script. For any store it
 * names the budget that would accept a loss.
 */

import { titleInPart } from '../../../engine/search/index.ts';
import { distinctBy, grouped } from '../../../model/util/lists.ts';
import type { ChangeRequest, Changes } from '../../../reports/cases/changes.ts';
import type { Searched } from '../../../reports/cases/kind.ts';
import { adviceForPart, searchOfPart, violatingParts } from '../../../reports/cases/parts.ts';
import { byHarm } from '../../../reports/cases/report.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import type { ComposeApplication, FirstCopy } from '../compose/open.ts';
import { budgetRemarks } from './budget.ts';
import { namedVolumes, volumesForMemory } from './containers.ts';
import { adviceOfRows, type Harm, harmsIn, lossRowsIn, weaknessesOf } from './harms.ts';
import { type MigrationPlan, needsScript, planOf } from './migration/plan.ts';
import { CLIENTS, latencyText, rateText } from './price.ts';
import { isMergeable, nodesOf, overridesOf, type Proposal, saferFile, titleOf } from './saferFile.ts';
import { siteOf, type TrialSite } from './site.ts';
import {
  type Price,
  type Problem,
  type Rehearsed,
  smallestChange,
  type TrialOptions,
  Trials,
  type TrialsOutcome,
} from './trials.ts';
import { canTry, remarksOnUntried } from './untried.ts';

/** The table of the trial has a column for so many harms. */
const SHOWN_HARMS = 2;

/** All that the trials have shown. */
interface Tried extends Rehearsed {
  readonly outcome: TrialsOutcome;
  readonly trial?: Changes['trial'];
}

const NOT_TRIED: Tried = { outcome: { accepted: [], ended: [], stayed: new Map() } };

/** How changes are sought. */
export interface ChangeOptions extends TrialOptions, ChangeRequest {
  /** The other store of the file that has had the trial of this run. */
  readonly triedInstead?: string | undefined;
}

function instructionFor(site: TrialSite, proposal: Proposal): string {
  const nodes = nodesOf(proposal);
  const where = nodes.length > 1 && nodes.length === site.cluster.nodes.length ? 'every node' : listed(nodes);
  if (proposal.place !== undefined) return `use ${proposal.title} ${proposal.place}`;
  if (proposal.keys !== undefined) return `give ${where} ${proposal.title}`;
  return `set ${proposal.title} on ${where}`;
}

function oneForEachScenario(harms: readonly Harm[]): readonly Harm[] {
  return distinctBy(harms, (harm) => harm.scenarioId ?? harm);
}

/** @param prices without and with the change, if it has any. */
function trialTable({ accepted, ended }: TrialsOutcome, prices?: readonly [Price, Price]): Changes['trial'] {
  const harms = oneForEachScenario(ended).slice(0, SHOWN_HARMS);
  const [before, after] = prices ?? [];
  const hasAvailability = before?.availability !== after?.availability;
  const cellsOf = ({ speed, availability = 'not measured' }: Price): readonly string[] => [
    speed ? latencyText(speed.latencyMs) : 'not measured',
    speed ? rateText(speed.perSecond) : 'not measured',
    ...(hasAvailability ? [availability] : []),
  ];
  const heads = harms.map(({ kind, when }) => (kind === undefined ? `lost ${when}` : when));
  const ofPrices = [
    'a write takes',
    `writes a second, ${CLIENTS} clients`,
    ...(hasAvailability ? ['writes stop'] : []),
  ];
  const results = harms.map(({ kind }) => (kind === undefined ? 'none' : 'no violation'));
  return [
    ['change', ...heads, ...(prices ? ofPrices : [])],
    ['as it is', ...harms.map(({ cost }) => cost), ...(before ? cellsOf(before) : [])],
    [titleOf(accepted), ...results, ...(after ? cellsOf(after) : [])],
  ];
}

/** Giving the data's folder a name costs no write anything, so a measurement would only show noise. */
const hasPrice = (proposals: readonly Proposal[]): boolean => proposals.some(({ copied = [] }) => copied.length === 0);

function remarksOnTrial({ accepted, ended }: TrialsOutcome): readonly string[] {
  const others = oneForEachScenario(ended)
    .slice(SHOWN_HARMS)
    .map(({ when }) => when);
  const needsSyncs = accepted.some(({ against }) => against.includes('unsynced writes'));
  const where = needsSyncs ? 'disks are in memory, so a sync is nearly free' : 'nodes share one machine';
  return [
    ...(others.length > 0 ? [`The harm also stayed away ${listed(others)}.`] : []),
    ...(hasPrice(accepted)
      ? [`The price is a lower bound, since the kit's ${where}. Figures within a factor of two may be noise.`]
      : []),
  ];
}

/** Why nothing is proposed against some harms. The kit says that no setting helps only where a record knows that. */
function remarksOnRest(site: TrialSite, rest: readonly Harm[], { stayed }: TrialsOutcome): readonly string[] {
  const { failoverLoses } = site.cluster.protocol.tuning ?? {};
  const isOfFailover = (harm: Harm): boolean =>
    failoverLoses !== undefined && `${weaknessesOf(harm, site.deployment)}` === 'too few copies';
  const whens = (some: readonly Harm[]): string => listed([...new Set(some.map(({ when }) => when))]);
  const hopeless = rest.filter(isOfFailover);
  const unknown = rest.filter((harm) => !isOfFailover(harm) && !stayed.has(harm));
  const inVain = [...stayed].map(([{ when }, { proposals, problem }]) => {
    const results: Record<Problem['is'], string> = {
      refuted: `did not help ${when}`,
      'another violation': `showed no loss ${when}, but its trial ended on another violation`,
      'not tried': 'could not be tried',
    };
    return `${titleOf(proposals)} ${results[problem.is]}: ${problem.text}.`;
  });
  return [
    ...(hopeless.length > 0 ? [`No setting ends the loss ${whens(hopeless)}: ${failoverLoses}.`] : []),
    ...new Set(inVain),
    ...(unknown.length > 0 ? [`The kit knows no setting against what went wrong ${whens(unknown)}.`] : []),
  ];
}

async function tryOut(
  site: TrialSite,
  harms: readonly Harm[],
  mergeable: (harm: Harm) => readonly Proposal[],
  options: TrialOptions,
): Promise<Tried> {
  if (harms.flatMap(mergeable).length === 0) return NOT_TRIED;
  const trials = new Trials(site, options);
  try {
    const outcome = await smallestChange(harms, mergeable, trials, options.isOver);
    if (outcome.accepted.length === 0) return { outcome };
    const needsReplicas = outcome.accepted.some(({ against }) => against.includes('too few copies'));
    const after = hasPrice(outcome.accepted) ? await trials.priceOf(outcome.accepted, needsReplicas) : undefined;
    const rehearsed = await trials.rehearse(planOf(site, outcome.accepted));
    return {
      outcome,
      ...rehearsed,
      trial: trialTable(outcome, after && [await trials.priceOf([], needsReplicas), after]),
    };
  } finally {
    await trials.close();
  }
}

/** No fault of a disk can be tried on data in memory, so the volume that replaces it comes with the syncs that the server lacks. */
function proposalsAt(site: TrialSite): readonly Proposal[] {
  const remedies = (site.cluster.protocol.tuning?.remedies(site.deployment) ?? []).flatMap((each) => each || []);
  const distinct: readonly Proposal[] = distinctBy([namedVolumes(site) ?? [], remedies].flat(), (each) =>
    instructionFor(site, each),
  );
  const volumes = volumesForMemory(site);
  if (volumes === undefined) return distinct;
  const syncs = distinct.find(({ against, options }) => options !== undefined && against.includes('unsynced writes'));
  if (syncs === undefined || !isMergeable(site, syncs)) return [volumes, ...distinct];
  return [
    { ...syncs, ...volumes, title: `${volumes.title}, with ${syncs.title}` },
    ...distinct.filter((each) => each !== syncs),
  ];
}

function remarkOnRehearsal({ accepted }: TrialsOutcome, { is, text }: Problem): string {
  const result = is === 'not tried' ? 'could not be tried on' : 'is not safe to apply to';
  return `${titleOf(accepted)} ended the harm on empty volumes, but ${result} a deployment that has data: ${text}.`;
}

/** A change that takes more than a merge is in no such file, since somebody would merge that without the rest. */
function fileFor(site: TrialSite, plan: MigrationPlan, name: string): Changes['file'] {
  if (plan.proposals.length === 0 || needsScript(plan)) return undefined;
  const comment = [
    ...plan.proposals.map((each) => `Tried: ${instructionFor(site, each)}`),
    ...plan.proposals.flatMap(({ note }) => note ?? []),
    'Name this file after your own, so that Compose merges it. A key that you copy from here may hide one of yours.',
  ];
  return { name, text: saferFile(site, plan.proposals, comment) };
}

/** No script changes the block, which may lie in a file that the deployment does not have. */
function remarksOnBlock(site: TrialSite, { proposals }: MigrationPlan): readonly string[] {
  const keys = Object.entries(overridesOf(site, proposals)['x-tabletproof']).map((pair) => pair.join(': '));
  const { store } = site.cluster.files;
  const place = store === undefined ? 'in' : `for the store ${store} in`;
  return keys.length === 0
    ? []
    : [`To test the changed deployment, say \`${keys.join(', ')}\` ${place} x-tabletproof.`];
}

async function changesAt(site: TrialSite, record: Searched, options: ChangeOptions): Promise<Changes> {
  const { deployment } = site;
  const harms = harmsIn(record, deployment.hasFailover);
  const all = proposalsAt(site);
  const proposalsFor = (harm: Harm): readonly Proposal[] => [
    ...new Set(
      weaknessesOf(harm, deployment).flatMap((weakness) => all.filter(({ against }) => against.includes(weakness))),
    ),
  ];
  const mergeable = (harm: Harm) => proposalsFor(harm).filter((each) => canTry(site, each));
  const tried = options.mayTry ? await tryOut(site, harms, mergeable, options) : NOT_TRIED;
  const { outcome, trial, migration, problem } = tried;

  const open = harms.filter((harm) => !outcome.ended.includes(harm));
  const untriedFor = (harm: Harm): readonly Proposal[] => {
    const last = outcome.stayed.get(harm);
    // A trial that could not start leaves its change as untried as it was.
    if (last !== undefined && last.problem.is !== 'refuted') return last.proposals;
    return proposalsFor(harm)
      .filter((each) => last === undefined || !canTry(site, each))
      .slice(0, 1);
  };
  const plan = planOf(site, problem === undefined ? outcome.accepted : []);
  const unrehearsed = problem?.is === 'not tried' ? outcome.accepted : [];
  const untried = [...new Set([...unrehearsed, ...open.flatMap(untriedFor)])].filter(
    (each) => !plan.proposals.includes(each),
  );
  const how = migration === undefined ? '' : ', by the script below';
  const rest = open.filter((harm) => untriedFor(harm).length === 0);
  return {
    proposed: [
      ...plan.proposals.map((each) => ({ what: `${instructionFor(site, each)}${how}`, isTried: true })),
      ...untried.map((each) => ({ what: instructionFor(site, each), isTried: false })),
    ],
    trial,
    remarks: [
      ...(problem === undefined ? [] : [remarkOnRehearsal(outcome, problem)]),
      ...new Set(plan.proposals.flatMap(({ note }) => note ?? [])),
      ...remarksOnBlock(site, plan),
      ...remarksOnUntried(site, untried, !options.mayTry || options.isOver(), options.triedInstead),
      ...remarksOnTrial(outcome),
      ...remarksOnRest(site, rest, outcome),
      ...budgetRemarks(rest.flatMap(({ row }) => row ?? [])),
    ],
    migration,
    file: fileFor(site, plan, options.fileName),
  };
}

/** @param copy what was seen of the cluster, if the store is one of a compose file and has come up. */
async function changesOfStore(record: Searched, copy: FirstCopy | undefined, options: ChangeOptions): Promise<Changes> {
  const changes: Changes = copy
    ? await changesAt(await siteOf(copy), record, options)
    : { proposed: [], remarks: budgetRemarks(lossRowsIn(record)) };
  const repairs = adviceOfRows(record).map((what) => ({ what, isTried: false }));
  return { ...changes, proposed: [...changes.proposed, ...repairs] };
}

/**
 * The changes of all stores, with the worst store first. A script is rehearsed for the files as they are, and would
 * refuse them after another script has patched them. So only the first store whose trial succeeds gets one.
 * @param seen what each store has shown of itself, if the target is a compose file.
 */
export async function changesAfter(
  record: Searched,
  seen: ComposeApplication['seenOfStores'] | undefined,
  options: ChangeOptions,
): Promise<Changes> {
  if (seen === undefined || seen.has(undefined)) return changesOfStore(record, seen?.get(undefined)?.first, options);
  const all: { readonly name: string | undefined; readonly changes: Changes }[] = [];
  const tried = () => all.find(({ changes }) => changes.proposed.some(({ isTried }) => isTried));
  const worstFirst = violatingParts({ result: { ...record.result, findings: byHarm(record.result.findings) } });
  for (const name of new Set([...worstFirst, ...seen.keys()])) {
    const own = { ...options, mayTry: options.mayTry && tried() === undefined, triedInstead: tried()?.name };
    all.push({ name, changes: await changesOfStore(searchOfPart(record, name), seen.get(name)?.first, own) });
  }
  const remarks = all.flatMap(({ name, changes }) => changes.remarks.map((text) => ({ name, text })));
  return {
    ...tried()?.changes,
    proposed: all.flatMap(({ name, changes }) =>
      changes.proposed.map((each) => ({ ...each, what: adviceForPart(name, each.what) })),
    ),
    remarks: [...grouped(remarks, ({ text }) => text)].map(([text, same]) =>
      titleInPart(listed(same.flatMap(({ name }) => name ?? [])), text),
    ),
  };
}
