/** Declares the parts of one running copy in which a backup service is tried. */

import type { Stack } from '../stack.ts';
import type { KitBucket } from './bucket.ts';
import type { BackupCommands } from './commands.ts';
import type { DatabaseNode } from './database.ts';
import type { FileVolumes } from './fileVolumes.ts';
import type { BackupLayout } from './layout.ts';
import type { Sample } from './sample.ts';
import type { Structure } from './structure.ts';
import type { Uploads } from './uploads.ts';
import { type Contents, contentsOf, type Volumes } from './volumes.ts';

/** What the runs of the job and the restores of its backups share. */
export interface Parts {
  readonly layout: BackupLayout;
  readonly stack: Stack;
  readonly commands: BackupCommands;
  readonly database: DatabaseNode;
  readonly sample: Sample;
  readonly structure: Structure;
  readonly volumes: Volumes;
  readonly files: FileVolumes;
  readonly uploads: Uploads;
  readonly bucket: KitBucket | undefined;
}

/** All that the disks for backups and the kit's bucket hold. */
export async function storedIn({ volumes, bucket }: Parts): Promise<Contents> {
  return new Map([...(await contentsOf(volumes.stores)), ...(bucket?.contents ?? [])]);
}

/** The files that are new or have changed. */
export function writtenSince(before: Contents, now: Contents): Contents {
  return new Map([...now].filter(([path, { stamp }]) => before.get(path)?.stamp !== stamp));
}
