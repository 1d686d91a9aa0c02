/** Its stack would only show where the kit has thrown it. */
export class Violation extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'Violation';
    this.stack = `${this.name}: ${message}`;
  }
}
