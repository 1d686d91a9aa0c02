/** Knows the settings of MinIO and SeaweedFS that decide loss. They come from the file. */

import { type Deployment, type Tuning, withEqualsSign } from './tuning.ts';

const PARITY = 'MINIO_STORAGE_CLASS_STANDARD';
/** MinIO's own choice for large sets of drives. */
const MOST_PARITY = 4;

function remedies({ nodes }: Deployment): ReturnType<Tuning['remedies']> {
  const views = nodes.map(({ view }) => view);
  if (views.some(({ image }) => /seaweedfs/.test(image)))
    return [
      {
        title: '-fsync',
        against: ['unsynced writes'],
        place: 'for the folder of the bucket (fs.configure in weed shell)',
      },
      { title: '-defaultReplication=001', against: ['too few copies'], place: 'in the command of the master' },
    ];
  const wanted = Math.min(MOST_PARITY, Math.floor(views.length / 2));
  const hasLess = views.some((view) => Number(view.variables[PARITY]?.replace('EC:', '') ?? wanted) < wanted);
  const variables = new Map(views.map(({ name }) => [name, { [PARITY]: `EC:${wanted}` }]));
  return [hasLess && { title: `${PARITY}=EC:${wanted}`, against: ['too few copies'], variables }];
}

/** For the record of `s3`. */
export const s3Tuning: Tuning = { program: /minio|weed/, option: withEqualsSign, remedies };
