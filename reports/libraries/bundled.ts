// The build replaces this file by a bundle of what it exports: see tools/build/bundle.ts.
// Every test of a user loads these libraries, which are 23 files without that.
export { scaleLinear, scaleLog } from 'd3-scale';
export { curveStepAfter, line } from 'd3-shape';
export { default as wrapAnsi } from 'wrap-ansi';
