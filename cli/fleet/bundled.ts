// The build replaces this file by a bundle of what it exports: see tools/build/bundle.ts.
export { Queue, Worker } from 'bullmq';
export { Redis } from 'ioredis';
