import * as fc from 'fast-check';
import { testSeed } from '../adapters/testing/effort.ts';

fc.configureGlobal({ seed: testSeed });

// Tests reach nothing outside, and each process that they start would parse all of these certificates.
delete process.env.NODE_EXTRA_CA_CERTS;
