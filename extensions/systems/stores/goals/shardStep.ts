/** Declares the types of the steps in a scenario for a sharded store. `steps.ts` has their schema and their wording. */

import type { FaultStep } from './faultStep.ts';

/** The steps that are no fault's. */
export type OwnStep =
  | { readonly do: 'crash' | 'lose'; readonly node: number }
  | {
      readonly do:
        | 'write'
        | 'startWriters'
        | 'stayIdle'
        | 'start'
        | 'addNode'
        | 'throttle'
        | 'watch'
        | 'interrupt'
        | 'settle';
    };

/** A step of a scenario for a sharded store. Nodes are numbered from 1; a fault of the machines calls them `node1`. */
export type ShardStep = OwnStep | FaultStep;
