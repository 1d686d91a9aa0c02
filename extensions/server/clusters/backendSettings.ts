import type { State } from '../../../model/replication/state.ts';
import { ownInterval } from './tabletReports.ts';

/** The items of a backend's configuration that this server has, with their defaults. */
export function backendDefaults({ config }: State, isRelease: boolean): BackendSettings {
  return new Map([
    // Elsewhere reports come with the heartbeats, whatever is set.
    [ownInterval.name, String(isRelease ? ownInterval.seconds : config.heartbeatIntervalMs / 1000)],
    ['tablet_max_versions', '1000'],
  ]);
}

/** What was set on one backend, by the name of the item. */
export type BackendSettings = ReadonlyMap<string, string>;

/** Every tablet has one version at least, and takes no load while it has more than allowed. */
export function stopsWrites(settings: BackendSettings | undefined): boolean {
  return Number(settings?.get('tablet_max_versions')) < 1;
}
