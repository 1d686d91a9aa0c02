/** CP-1 to CP-4, which need no model: `inside/` goes by the catalog and the stored rows, `outside/` by what any client sees. */
import type { StartAudit } from '../../adapters/adapter.ts';
import { Auditor } from './inside/auditor.ts';

export { type Aftermath, aftermathOn } from './outside/aftermath.ts';
export type { Client, Played } from './outside/client.ts';
export type { ClientSymptom } from './outside/symptoms.ts';
export { leakedSlots, unrepairedTablets } from './outside/unrecovered.ts';
export { checkBrokenBy, isLoss, survivableKinds } from './outside/verdict.ts';

/** Begins to check the core promises on a system that can be read from inside. */
export const startAudit: StartAudit = (target) => new Auditor(target);
