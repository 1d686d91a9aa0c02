/** The smallest target with its own kind of case: `toy:N` is a store that loses every number from N upwards. */
import * as fc from 'fast-check';
import { fixtureFormat } from '../../../fixtures/caseFixture.ts';
import { count, listOf } from '../../../model/util/schema.ts';
import type { CaseKind } from '../../../reports/cases/kind.ts';

type Numbers = readonly number[];

/** A case is the numbers that are written, and a run is those that are read back. */
export const kind: CaseKind<Numbers, Numbers> = {
  open: async (limit) => ({
    properties: [{ id: 'TOY-1', title: 'every number that was written can be read' }],
    arbitrary: fc.array(fc.nat(99)),
    sizeOf: (written) => written.length,
    run: async (written) => written.filter((each) => each < Number(limit)),
    check: (written, read) => ({
      exercised: { 'TOY-1': written.length },
      failures: written
        .filter((each) => !read.includes(each))
        .map((each) => ({ property: 'TOY-1', kind: 'lost number', message: `${each} is gone` })),
    }),
  }),
  fixture: fixtureFormat('toy', listOf(count)),
  describe: (written) => ({ steps: written.map((each) => [`write ${each}`]) }),
};
