import { TargetError } from '../../../adapters/adapter.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { redact } from '../../host/processes/secrets.ts';

/**
 * Catches what a driver throws outside its methods, such as the `error` event of a client whose server was killed.
 * Node.js would end with exit code 1, which means a violation.
 */
export class UncaughtErrors {
  first: TargetError | undefined;

  readonly #listener = (error: unknown): void => {
    const advice = "catch its promises, and listen to the 'error' events of its clients";
    this.first ??= new TargetError(
      'unable',
      `the driver left an error unhandled: ${redact(messageOf(error))}; ${advice}`,
    );
  };

  constructor() {
    process.on('uncaughtException', this.#listener);
  }

  release(): void {
    process.off('uncaughtException', this.#listener);
  }
}
