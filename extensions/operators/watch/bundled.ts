// The build replaces this file by a bundle of what it exports: see tools/build/bundle.ts.
export { Counter, Gauge, Registry } from 'prom-client';
