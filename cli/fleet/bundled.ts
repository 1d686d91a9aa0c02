// The build replaces this file by a bundle of what it exports: see tools/bundle.js.
export { Queue, Worker } from 'bullmq';
export { Redis } from 'ioredis';
