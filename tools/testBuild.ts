import { build } from './build.js';

/** Tests start the program as users do, which takes a fraction of the time that it takes from the sources. */
export default async function setup(): Promise<void> {
  if ((await build()) !== 0) throw new Error('the program cannot be built: see above');
}
