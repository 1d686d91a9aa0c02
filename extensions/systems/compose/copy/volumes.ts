/** Reads what a compose file says of a named volume: whether it lies in memory, or on storage that a copy cannot have. */

import type { Mount, Project, VolumeSettings } from '../file/project.ts';

function settingsOf({ volumes = {} }: Project, { type, source = '' }: Mount): VolumeSettings {
  return (type === 'volume' && volumes[source]) || {};
}

const isBind = ({ driver_opts }: VolumeSettings): boolean => /(^|,)r?bind(,|$)/.test(driver_opts?.o ?? '');

/** The options of a new volume that lies in memory as this one does, if it does. It is emptied when its containers stop. */
export function memoryOptions(project: Project, mount: Mount): Readonly<Record<string, string>> | undefined {
  const settings = settingsOf(project, mount);
  const { type = '', device = '', o } = settings.driver_opts ?? {};
  if (!/^(tmpfs|ramfs)$/.test(type) || isBind(settings) || device === '') return undefined;
  return { type, device: type, ...(o !== undefined && { o }) };
}

/** The folder of the host that a volume stands for, if it does. */
export function boundFolder(project: Project, mount: Mount): string | undefined {
  const settings = settingsOf(project, mount);
  return isBind(settings) ? settings.driver_opts?.device : undefined;
}

/** The driver or the file system of a volume whose copy will be a local one instead. */
export function foreignStorage(project: Project, mount: Mount): string | undefined {
  const settings = settingsOf(project, mount);
  if (settings.driver !== undefined && settings.driver !== 'local') return settings.driver;
  return isBind(settings) || memoryOptions(project, mount) ? undefined : settings.driver_opts?.type;
}
