/**
 * Says what to change after a search on a store. For a compose file it proposes settings, tries them, measures their
 * price, and writes them as a file to merge. For any store it names the budget that would accept a loss.
 */

import { distinctBy } from '../../../model/util/lists.ts';
import type { Change, ChangeRequest, Changes } from '../../../reports/cases/changes.ts';
import type { Searched } from '../../../reports/cases/kind.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import type { FirstCopy } from '../compose/open.ts';
import { budgetRemarks } from './budget.ts';
import { volumesForMemory } from './containers.ts';
import { type Harm, harmsIn, lossRowsIn, weaknessesOf } from './harms.ts';
import { CLIENTS, latencyText, rateText } from './price.ts';
import { isMergeable, nodesOf, type Proposal, saferFile } from './saferFile.ts';
import { type Site, siteOf } from './site.ts';
import { type Outcome, type Price, smallestChange, type TrialOptions, Trials, titleOf } from './trials.ts';

/** The table of the trial has a column for so many harms. */
const SHOWN_HARMS = 2;

const NOT_TRIED: Outcome = { accepted: [], ended: [], stayed: new Map() };

/** How changes are sought. */
export type ChangeOptions = TrialOptions & ChangeRequest;

function instructionFor(site: Site, proposal: Proposal): string {
  const nodes = nodesOf(proposal);
  const where = nodes.length > 1 && nodes.length === site.cluster.nodes.length ? 'every node' : listed(nodes);
  if (proposal.place !== undefined) return `use ${proposal.title} ${proposal.place}`;
  if (proposal.keys !== undefined) return `give ${where} ${proposal.title}`;
  const setting = `set ${proposal.title} on ${where}`;
  if (isMergeable(site, proposal)) return setting;
  return `${setting}, in the script or the configuration file with which the server is started; a merged file cannot add it`;
}

function cautionsOf(proposals: readonly Proposal[]): readonly string[] {
  return [...new Set(proposals.flatMap(({ caution }) => caution ?? []))];
}

function oneForEachScenario(harms: readonly Harm[]): readonly Harm[] {
  return distinctBy(harms, (harm) => harm.name ?? harm);
}

function trialTable({ accepted, ended }: Outcome, before: Price, after: Price): Changes['trial'] {
  const harms = oneForEachScenario(ended).slice(0, SHOWN_HARMS);
  const hasAvailability = before.availability !== after.availability;
  const cellsOf = ({ speed, availability = 'not measured' }: Price): readonly string[] => [
    speed ? latencyText(speed.latencyMs) : 'not measured',
    speed ? rateText(speed.perSecond) : 'not measured',
    ...(hasAvailability ? [availability] : []),
  ];
  const heads = harms.map(({ kind, when }) => (kind === undefined ? `lost ${when}` : when));
  return [
    [
      'change',
      ...heads,
      'a write takes',
      `writes a second, ${CLIENTS} clients`,
      ...(hasAvailability ? ['writes stop'] : []),
    ],
    ['as it is', ...harms.map(({ cost }) => cost), ...cellsOf(before)],
    [titleOf(accepted), ...harms.map(({ kind }) => (kind === undefined ? 'none' : 'no violation')), ...cellsOf(after)],
  ];
}

function remarksOnTrial({ accepted, ended }: Outcome): readonly string[] {
  const others = oneForEachScenario(ended)
    .slice(SHOWN_HARMS)
    .map(({ when }) => when);
  const needsSyncs = accepted.some(({ against }) => against.includes('unsynced writes'));
  const where = needsSyncs ? 'disks are in memory, so a sync is nearly free' : 'nodes share one machine';
  return [
    ...(others.length > 0 ? [`The harm also stayed away ${listed(others)}.`] : []),
    ...(accepted.length > 0
      ? [`The price is a lower bound, since the kit's ${where}. Figures within a factor of two may be noise.`]
      : []),
  ];
}

/** Why nothing is proposed against some harms. The kit says that no setting helps only where a record knows that. */
function remarksOnRest(site: Site, rest: readonly Harm[], { stayed }: Outcome): readonly string[] {
  const { failoverLoses } = site.cluster.protocol.tuning ?? {};
  const isOfFailover = (harm: Harm): boolean =>
    failoverLoses !== undefined && `${weaknessesOf(harm, site.deployment)}` === 'too few copies';
  const whens = (some: readonly Harm[]): string => listed([...new Set(some.map(({ when }) => when))]);
  const hopeless = rest.filter(isOfFailover);
  const unknown = rest.filter((harm) => !isOfFailover(harm) && !stayed.has(harm));
  const inVain = [...stayed].map(([{ when }, { proposals, problem }]) =>
    problem.isAnotherViolation
      ? `${titleOf(proposals)} showed no loss ${when}, but its trial ended on another violation: ${problem.text}.`
      : `${titleOf(proposals)} did not help ${when}: ${problem.text}.`,
  );
  return [
    ...(hopeless.length > 0 ? [`No setting ends the loss ${whens(hopeless)}: ${failoverLoses}.`] : []),
    ...new Set(inVain),
    ...(unknown.length > 0 ? [`The kit knows no setting against what went wrong ${whens(unknown)}.`] : []),
  ];
}

async function tryOut(
  site: Site,
  harms: readonly Harm[],
  mergeable: (harm: Harm) => readonly Proposal[],
  options: TrialOptions,
) {
  const trials = new Trials(site, options);
  try {
    const outcome = await smallestChange(harms, mergeable, trials, options.isOver);
    if (outcome.accepted.length === 0) return { outcome };
    const needsReplicas = outcome.accepted.some(({ against }) => against.includes('too few copies'));
    const after = await trials.priceOf(outcome.accepted, needsReplicas);
    return { outcome, trial: trialTable(outcome, await trials.priceOf([], needsReplicas), after) };
  } finally {
    await trials.close();
  }
}

/** No fault of a disk can be tried on data in memory, so the volume that replaces it comes with the syncs that the server lacks. */
function proposalsAt(site: Site): readonly Proposal[] {
  const remedies = (site.cluster.protocol.tuning?.remedies(site.deployment) ?? []).flatMap((each) => each || []);
  const distinct = distinctBy(remedies, (each) => instructionFor(site, each));
  const volumes = volumesForMemory(site);
  if (volumes === undefined) return distinct;
  const syncs = distinct.find(({ against, options }) => options !== undefined && against.includes('unsynced writes'));
  if (syncs === undefined || !isMergeable(site, syncs)) return [volumes, ...distinct];
  return [
    { ...syncs, ...volumes, title: `${volumes.title}, with ${syncs.title}` },
    ...distinct.filter((each) => each !== syncs),
  ];
}

async function changesAt(site: Site, record: Searched, options: ChangeOptions): Promise<Changes> {
  const { deployment } = site;
  const harms = harmsIn(record, deployment.hasFailover);
  const all = proposalsAt(site);
  const proposalsFor = (harm: Harm): readonly Proposal[] => [
    ...new Set(
      weaknessesOf(harm, deployment).flatMap((weakness) => all.filter(({ against }) => against.includes(weakness))),
    ),
  ];
  const mergeable = (harm: Harm) => proposalsFor(harm).filter((each) => isMergeable(site, each));
  const { outcome, trial } = options.mayTry ? await tryOut(site, harms, mergeable, options) : { outcome: NOT_TRIED };

  const open = harms.filter((harm) => !outcome.ended.includes(harm));
  const untriedFor = (harm: Harm): readonly Proposal[] => {
    const last = outcome.stayed.get(harm);
    if (last?.problem.isAnotherViolation) return last.proposals;
    return proposalsFor(harm)
      .filter((each) => last === undefined || !isMergeable(site, each))
      .slice(0, 1);
  };
  const proposals = [...new Set([...outcome.accepted, ...open.flatMap(untriedFor)])];
  const proposed = proposals.map(
    (each): Change => ({ what: instructionFor(site, each), isTried: outcome.accepted.includes(each) }),
  );
  const rest = open.filter((harm) => untriedFor(harm).length === 0);
  // A change with a caution is harmful to merge into a deployment that has data.
  const merged = cautionsOf(outcome.accepted).length > 0 ? [] : outcome.accepted;
  const comment = merged.map(
    (each) => `${outcome.accepted.includes(each) ? 'Tried' : 'Untried'}: ${instructionFor(site, each)}`,
  );
  return {
    proposed,
    trial,
    remarks: [
      ...remarksOnTrial(outcome),
      ...remarksOnRest(site, rest, outcome),
      ...budgetRemarks(rest.flatMap(({ row }) => row ?? [])),
      ...cautionsOf(proposals),
    ],
    ...(merged.length > 0 && {
      file: { name: options.fileName, text: saferFile(site, merged, [...comment, ...cautionsOf(merged)]) },
    }),
  };
}

/** @param copy what was seen of the cluster, if the target is a compose file that has come up. */
export async function changesAfter(
  record: Searched,
  copy: FirstCopy | undefined,
  options: ChangeOptions,
): Promise<Changes> {
  if (copy === undefined) return { proposed: [], remarks: budgetRemarks(lossRowsIn(record)) };
  return changesAt(await siteOf(copy), record, options);
}
