import { capitalized, counted } from '../../../reports/text.ts';

const NAMED = 4;

/** For example `10011, 10012 and 10013`. */
export function listed(members: readonly (string | number)[]): string {
  const named = members.length > NAMED + 1 ? [...members.slice(0, NAMED), `${members.length - NAMED} more`] : members;
  return named.length < 2 ? named.join('') : `${named.slice(0, -1).join(', ')} and ${named.at(-1)}`;
}

/** For example `backend 10011` and `backends 10011 and 10012`. */
export function backendsText(ids: readonly number[]): string {
  if (ids.length === 0) return 'the backends concerned';
  return `${plural(ids.length, 'backend')} ${listed(ids)}`;
}

/** One tablet by its id, if it has one, and several by their number. */
export function tabletsText(ids: readonly number[]): string {
  if (ids.length !== 1) return counted(ids.length, 'tablet');
  return ids[0] === 0 ? 'the tablet' : `tablet ${ids[0]}`;
}

const plurals = { is: 'are', has: 'have', was: 'were', needs: 'need', stays: 'stay' };
type Verb = keyof typeof plurals;

/** The verb that agrees with so many. */
export function agreeing(count: number, verb: Verb): string {
  return count === 1 ? verb : plurals[verb];
}

export function plural(count: number, noun: string): string {
  return count === 1 ? noun : `${noun}s`;
}

/** For example `40 s`, `3 min`, `3 h 40 min` and `4 days`. */
export function durationText(ms: number): string {
  const minutes = Math.round(ms / 60_000);
  if (ms < 90_000) return `${Math.max(1, Math.round(ms / 1000))} s`;
  if (minutes < 60) return `${minutes} min`;
  if (minutes >= 48 * 60) return `${Math.round(minutes / (24 * 60))} days`;
  return `${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? '' : ` ${minutes % 60} min`}`;
}

export function percentText(share: number): string {
  return `${Math.round(share * 100)} %`;
}

/** With a capital at its start and a full stop at its end. */
export function sentence(text: string): string {
  return `${capitalized(text)}.`;
}

export function distinct<T>(members: readonly T[]): readonly T[] {
  return [...new Set(members)];
}

/** In the unit that the views call GB. */
export function gigabytesText(bytes: number): string {
  return `${Math.round(bytes / 2 ** 30)} GB`;
}

/** For example `backend 10011 is` and `backends 10011 and 10012 are`. */
export function backendsThat(ids: readonly number[], verb: Verb): string {
  return `${backendsText(ids)} ${agreeing(ids.length, verb)}`;
}

/** To follow a disk; empty where its backend is not known. */
export function ofBackends(ids: readonly number[]): string {
  return ids.length === 0 ? '' : ` of ${backendsText(ids)}`;
}

/** For example `1 disk is` and `2 disks are`. */
export function soMany(count: number, noun: string, verb: Verb): string {
  return `${counted(count, noun)} ${agreeing(count, verb)}`;
}

export function idsOf(all: readonly { readonly id: number }[]): readonly number[] {
  return all.map(({ id }) => id);
}
