import { AsyncResource } from 'node:async_hooks';

/** Keeps what each `AsyncLocalStorage` holds when it is made, for a callback that comes later. */
export class SimulatedContext extends AsyncResource {
  constructor() {
    super('SimulatedEvent', { requireManualDestroy: true });
  }
}
