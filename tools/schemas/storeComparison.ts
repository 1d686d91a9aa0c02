/** The file of the schema of a comparison of two stores. */

import { storeComparisonSchema } from '../../extensions/systems/changes/storeComparison.ts';
import { schemaFile } from './file.ts';

export const storeComparisonFile = schemaFile('store-comparison', 'Comparison of two stores', storeComparisonSchema);
