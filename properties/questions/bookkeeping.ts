import type { Observation } from '../../adapters/adapter.ts';
import { definitionOf, generalized } from '../../model/commands/definitions.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import { mayBeExpired } from '../../model/history/loads.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { countOf } from '../../model/util/lists.ts';
import * as Cluster from './cluster.ts';
import * as Faults from './faults.ts';
import * as ListedHints from './listedHints.ts';
import { SeenIn } from './seen.ts';
import { isFinishedClone } from './tasks.ts';

/**
 * Enters a command and how it ended into the ledger: what its definition says, and what has happened by itself meanwhile.
 *
 * @param after what a client saw once it had ended.
 * @param profile gives the lifetime of hints.
 */
export function enter(ledger: Ledger, issued: Command, outcome: Outcome, after: Observation, profile: Profile): void {
  const command = generalized(issued, outcome);
  if (ledger.inFlight.size > 0 && !Faults.isQuiet(command) && command.do !== 'prepareLoad')
    for (const load of ledger.inFlight.values()) load.disturbed = true;
  enterClones(ledger, after);
  enterRevival(ledger, command, after);
  // A timeout that is raised later brings no load back.
  for (const load of ledger.inFlight.values()) if (mayBeExpired(ledger, load, after.nowMs)) load.mayHaveExpired = true;
  const definition = definitionOf(command.do);
  const history = { ledger, outcome, seen: new SeenIn(after), profile };
  if (outcome.kind === 'refused') definition.recordRefused?.(command, history);
  else if (outcome.kind === 'indefinite') definition.recordIndefinite?.(command, history);
  else definition.record?.(command, history);
  ListedHints.enter(ledger, command, outcome, after);
  if (!Faults.areNone(ledger)) forgetDeparted(ledger, after);
}

function enterRevival(ledger: Ledger, command: Command, { backends, nowMs }: Observation): void {
  const shownDead = countOf(backends, ({ alive }) => !alive);
  const known = ledger.revival?.shownDead ?? 0;
  const revives = shownDead < known || command.do === 'restartBackend' || command.do === 'heal';
  if (revives || shownDead !== known) ledger.revival = { shownDead, atMs: revives ? nowMs : ledger.revival?.atMs };
}

/** A clone copies the files of a replica, and those of an open load may be among them. */
function enterClones({ inFlight }: Ledger, after: Observation): void {
  if (inFlight.size === 0) return;
  for (const { TabletId, DestBe } of after.ended.filter(isFinishedClone)) {
    const table = Cluster.tabletWithId(after, TabletId)?.table;
    for (const load of inFlight.values())
      if (load.table === table && load.unreachable.has(Cluster.backendName(after, DestBe))) load.mayBeCloned = true;
  }
}

/** A backend that was decommissioned may leave by itself, and its faults with it. */
function forgetDeparted(ledger: Ledger, after: Observation): void {
  for (const faults of Faults.inForce(ledger)) {
    if (faults.size === 0) continue;
    for (const name of faults) if (Cluster.backendNamed(after, name) === undefined) faults.delete(name);
  }
}
