import { type Cited, cited } from '../clauses.ts';
import type { Command } from '../scenario.ts';
import type { Meta } from './state.ts';

/** The decisions about the catalog that snapshots are taken of: statements change it, restarts do not (S10). */
export interface CatalogRules {
  /** Why a statement is not even looked at; undefined when it is. `serial` is another number for each state. */
  rejection(command: Command, serial: number): string | undefined;
  /** Whether a statement is answered with success without being carried out. */
  skips(command: Command): boolean;
  /** The metadata as a restarted or another FE finds it, given what was journaled and the newest image. */
  metaOfNewLeader(journaled: Meta, image: Meta): Meta;
  /** Whether a table has an object in the bucket before its first load. */
  storesEmptyTables(): boolean;
}

export const referenceCatalogRules: Cited<CatalogRules> = {
  rejection: cited(['S02', 'S07', 'S10'], () => undefined),
  skips: cited(['S10'], () => false),
  metaOfNewLeader: cited(['S10'], (journaled) => journaled),
  storesEmptyTables: cited(['S05', 'S11'], () => true),
};
