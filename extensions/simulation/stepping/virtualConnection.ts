import { Duplex } from 'node:stream';

/**
 * The connection of one call. Messages pass whole, and their reader is always ready, so it bypasses the buffers of a stream. Those
 * take several ticks for each message, and a scenario has thousands of calls.
 */
export class VirtualConnection extends Duplex {
  readonly #send: (message: Buffer) => unknown;

  /** @param send takes what a backend writes */
  constructor(send: (message: Buffer) => unknown) {
    super();
    this.#send = send;
  }

  /** Hands a message of the frontend to those who listen now. */
  receive(message: Buffer): void {
    if (!this.destroyed && message.length > 0) this.emit('data', message);
  }

  override write(message: Buffer): boolean {
    if (!this.destroyed) this.#send(message);
    return true;
  }

  override end(): this {
    this.emit('finish');
    return this;
  }

  override resume(): this {
    return this;
  }
}
