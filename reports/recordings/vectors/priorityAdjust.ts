import { record } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import { recordingFormat } from './format.ts';
import { priority } from './schema.ts';

/** R21: how the priority of a task rises that has waited too long. */
export const priorityAdjust = recordingFormat(
  'priority_adjust',
  'a dynamic and an original priority, and the dynamic priority after one adjustment',
  record({ dynamic_priority: priority, orig_priority: priority, adjusted: priority }),
  (row, { rules }) =>
    compareFields(
      `dynamic ${row.dynamic_priority}, original ${row.orig_priority}`,
      { adjusted: row.adjusted },
      { adjusted: rules.raisePriority(row.dynamic_priority, row.orig_priority) },
    ),
);
