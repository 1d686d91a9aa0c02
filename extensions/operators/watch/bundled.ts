// The build replaces this file by a bundle of what it exports: see tools/bundle.js.
export { Counter, Gauge, Registry } from 'prom-client';
