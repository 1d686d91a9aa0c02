export { firstOf, retry } from './attempts.ts';
export { balancer } from './balancer.ts';
export type { ContainerOptions } from './containerEngine.ts';
export { Containers } from './containers.ts';
export { locate } from './guard.ts';
export { ports } from './ports.ts';
export {
  Processes,
  type ProcessesOptions,
  type ProgramOptions,
  type RunOptions,
  type ServerOptions,
} from './processes.ts';
export { type S3Proxy, type S3ProxyOptions, s3Proxy } from './s3Proxy.ts';
export { type Bucket, startSeaweed } from './seaweed.ts';
export { secret } from './secrets.ts';
