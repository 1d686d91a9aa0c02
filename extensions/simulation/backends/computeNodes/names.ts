import type { Transaction } from '../../wire/messages/lake.ts';

/** The names of the objects in the folder of a partition (storage/lake/filenames.h). */

/** Stands for the tablet in the name of metadata that the tablets of a partition share. */
export const SHARED = 0;
/** A tablet is created with it, and has no rows then. */
export const FIRST_VERSION = 1;

/** Of the metadata of one version. */
export function versionName(tabletId: number, version: number): string {
  return `meta/${hex(tabletId)}_${hex(version)}.meta`;
}

/** The reverse of {@link versionName}. */
export function versionIn(name: string): { readonly tabletId: number; readonly version: number } {
  const [tabletId = 0, version = 0] = numbersIn(name);
  return { tabletId, version };
}

/** Of the object in which a tablet finds what a transaction has written. */
export function logName(tabletId: number, { id, hasCombinedLog }: Transaction): string {
  return hasCombinedLog === true ? `log/${hex(id)}.logs` : `log/${hex(tabletId)}_${hex(id)}.log`;
}

/** Of the log of a load that was published while a job still filled the tablet. */
export function versionLogName(tabletId: number, version: number): string {
  return `log/${hex(tabletId)}_${hex(version)}.vlog`;
}

/** Whether it is a {@link versionLogName}. */
export function isVersionLog(name: string): boolean {
  return name.endsWith('.vlog');
}

/** The transaction in a {@link logName}. */
export function transactionIn(name: string): number {
  return numbersIn(name).at(-1) ?? 0;
}

/** Of an object with rows. */
export function segmentName(transactionId: number, id: string): string {
  return `data/${hex(transactionId)}_${id}.dat`;
}

/** The transaction in a {@link segmentName}. */
export function writerOf(name: string): number {
  return numbersIn(name)[0] ?? 0;
}

function hex(number: number): string {
  return number.toString(16).toUpperCase().padStart(16, '0');
}

function numbersIn(name: string): readonly number[] {
  return (name.match(/[\dA-F]{16}/g) ?? []).map((digits) => Number.parseInt(digits, 16));
}
