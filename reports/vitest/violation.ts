import { redactDocument } from '../../adapters/secrets/redact.ts';

/** Its stack would only show where the kit has thrown it. */
export class Violation extends Error {
  constructor(message: string) {
    // Vitest prints the name before the message.
    super(redactDocument(message).replace(/^Violation: /, ''));
    this.name = 'Violation';
    this.stack = `${this.name}: ${this.message}`;
  }
}
