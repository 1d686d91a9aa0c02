import type { Moment, Place, Story } from '../../../model/history/story.ts';
import type { CatalogView } from '../../../model/views/sharedData.ts';
import * as Folders from './folders.ts';

/** Where a volume lies; undefined when there is none of that name. */
export function locationIn({ volumes }: CatalogView, volume: string): string | undefined {
  return volumes.find(({ name }) => name === volume)?.location;
}

/** Whether a place has what a snapshot needs of a volume: the volume lay there at the capture, or was copied there as a whole. */
export function holdsData(story: Story, place: Place, snapshot: string, [first]: readonly Moment[] = []): boolean {
  const captured = first && locationIn(first.catalog, place.volume);
  const location = Folders.normalised(place.location);
  if (captured === undefined || Folders.normalised(captured) === location) return true;
  const copy = story.copies.get(location);
  return copy?.volume === place.volume && copy.snapshots.has(snapshot);
}
