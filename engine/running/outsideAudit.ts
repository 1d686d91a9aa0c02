import { setTimeout } from 'node:timers/promises';
import {
  type Adapter,
  type AsyncSession,
  type Capability,
  carriesOut,
  type Incident,
  type Inspection,
  type Observation,
  type SyncSession,
} from '../../adapters/adapter.ts';
import { wait } from '../../model/commands/script.ts';
import { eventOf } from '../../model/commands/unmodelled.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import {
  aftermathOn,
  type Client,
  type ClientSymptom,
  checkBrokenBy,
  isLoss,
  type Played,
  survivableKinds,
} from '../../properties/core/index.ts';
import { checkOf, isCorePromise, needsFromOutside } from '../../properties/incidents.ts';

const kept: readonly Capability[] = [...survivableKinds, 'choices', 'virtualTime', 'exclusive'];

const kinds: Record<ClientSymptom['kind'], string> = {
  rows: 'answer lacks rows',
  query: 'query fails',
  replica: 'replica cannot be read',
  load: 'new loads fail',
  alter: 'alter never ends',
  health: 'tablet stays unhealthy',
  decommission: 'decommission never ends',
};

/**
 * The target, judged by the core promises as a client sees them: by `settle`, and after the last command of each scenario.
 * It is returned as it is unless only core promises are asked for, and it can show its rows, but has no checks inside.
 *
 * @param asked ids of properties
 */
export function auditedFromOutside(adapter: Adapter, profile: Profile, asked: readonly string[] = []): Adapter {
  const has = (each: Capability): boolean => adapter.capabilities.has(each);
  const isAsked = asked.length > 0 && asked.every((property) => isCorePromise(checkOf({ property })));
  if (!isAsked || has('inspection') || !needsFromOutside.every(has)) return adapter;
  return {
    ...adapter,
    mode: 'async',
    capabilities: new Set([
      ...(adapter.diskFaults ? adapter.capabilities : kept.filter(has)),
      'inspection',
      'unmodelled',
    ]),
    refusalOf: (command) => {
      if (eventOf(command) === 'settle') return undefined;
      if (command.do !== 'unmodelled' || adapter.diskFaults) return adapter.refusalOf?.(command);
      return `holds ${command.action}, which needs a stepped frontend`;
    },
    open: async (topology, commands) => {
      const session = await adapter.open(
        topology,
        commands?.filter((command) => carriesOut(adapter, command)),
      );
      return new AuditedSession(session, await session.observe(), adapter, profile);
    },
    law: async (call) => adapter.law(call),
    close: async () => (adapter.mode === 'async' ? adapter.close() : undefined),
  };
}

class AuditedSession implements AsyncSession, Client {
  readonly steps: Played[] = [];
  seen: Observation;
  readonly #session: SyncSession | AsyncSession;
  readonly #adapter: Adapter;
  readonly #profile: Profile;
  /** What was wrong in the end, if the last command was `settle`. */
  #lasting: readonly ClientSymptom[] | undefined;

  constructor(session: SyncSession | AsyncSession, seen: Observation, adapter: Adapter, profile: Profile) {
    this.#session = session;
    this.seen = seen;
    this.#adapter = adapter;
    this.#profile = profile;
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    this.#lasting = eventOf(command) === 'settle' ? await this.#settle() : undefined;
    // What a power loss is to follow, such as a migration, may not show in any view.
    if (command.do === 'advance' && this.#adapter.diskFaults) return this.waitUntil(command.seconds);
    if (this.#lasting === undefined) return this.play(command.do === 'inspection' ? wait(0) : command, choices);
    const rows = this.#lasting.map((each, _, all) => [isLoss(each, all) ? 'lost' : 'stuck', each.text]);
    return rows.length === 0 ? { kind: 'done' } : { kind: 'listed', results: [{ columns: ['Harm', 'Symptom'], rows }] };
  }

  async play(command: Command, choices: readonly number[] = []): Promise<Outcome> {
    if ('prepare' in this.#session) await this.#session.prepare(command);
    const [before, outcome] = [this.seen, await this.#session.apply(command, choices)];
    this.seen = await this.#session.observe();
    this.steps.push({ command, outcome, before, after: this.seen });
    return outcome;
  }

  async waitUntil(seconds: number): Promise<Outcome> {
    if (this.#adapter.capabilities.has('virtualTime')) return this.play(wait(1000 * seconds));
    // A running cluster ends a wait at once if it looks at rest, although a timer may still start a repair.
    await setTimeout(1000 * seconds);
    return this.play(wait(0));
  }

  async confirm(findings: readonly string[]): Promise<void> {
    if ('confirm' in this.#session) await this.#session.confirm(findings);
  }

  async observe(): Promise<Observation> {
    return this.seen;
  }

  async inspect(isLast: boolean): Promise<Inspection> {
    const lasting = this.#lasting ?? (isLast ? await this.#settle() : undefined);
    if (lasting === undefined || this.seen.tables.length === 0) return { checked: [], incidents: [] };
    return {
      checked: ['rows', 'credit', 'visibility', 'recovery'],
      incidents: lasting.map((each) => incidentOf(each, lasting)),
    };
  }

  async close(): Promise<void> {
    if ('close' in this.#session) await this.#session.close();
  }

  async #settle(): Promise<readonly ClientSymptom[]> {
    return (await aftermathOn(this, this.#adapter, this.#profile)).lasting;
  }
}

function incidentOf(symptom: ClientSymptom, lasting: readonly ClientSymptom[]): Incident {
  const check = checkBrokenBy(symptom, lasting);
  const kind = check === 'visibility' ? 'never visible' : kinds[symptom.kind];
  return { check, kind, table: symptom.subject, message: `long after all faults have ended, ${symptom.text}` };
}
