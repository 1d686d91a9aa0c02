import * as fc from 'fast-check';
import { testSeed } from '../adapters/testing/effort.ts';

fc.configureGlobal({ seed: testSeed });
