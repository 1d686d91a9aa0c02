import type { Command } from '../../model/scenario.ts';

/** The two ways in which a frontend keeps its metadata. */
export const metadataForms = ['journal', 'image'] as const;

/** One of them. */
export type MetadataForm = (typeof metadataForms)[number];

/** How often a field has each value, over all objects that have the field. Each member of a collection counts. */
export type ValueCounts = Readonly<Record<string, number>>;

/** What a build has made of a journal or an image. */
export interface MetadataReading {
  /** The exceptions that would end a frontend. `doing` is an operation of the journal, or `loadImage`. */
  readonly failures: readonly {
    readonly doing: string;
    readonly type: string;
    readonly message: string;
    readonly frames: readonly string[];
  }[];
  /** By `Class.field`. A field stands before those of the objects that it holds. */
  readonly fields: Readonly<Record<string, ValueCounts>>;
}

/** What a build is to do before its leader changes. */
export interface HandoverRequest {
  /** What another build has written at this point of the same scenario. Without it, the build takes its own. */
  readonly metadata?: string | undefined;
  /** From which form of that the new leader starts. Without one, the metadata is only read. */
  readonly startsFrom?: MetadataForm | undefined;
}

/** What it has done. */
export interface Handover extends Readonly<Record<MetadataForm, MetadataReading>> {
  /** As the build names its release. */
  readonly version: string;
  /** The journal and the image, in a text that only a frontend reads. */
  readonly metadata: string;
  /** The same for two runs in which the backends hold the same, under the same ids. */
  readonly holdings: string;
  /** Whether the new leader starts from this metadata. With shared data, whether it has a snapshot for the next restore. */
  readonly isAdopted: boolean;
}

/** Whether metadata can be handed over before a command. With shared data a leader is not changed, but stopped. */
export function allowsHandover({ do: kind }: Command): boolean {
  return kind === 'changeLeader' || kind === 'crashFrontend';
}
