/** The user asks for something that does not exist or makes no sense. The message names what is allowed. */
export class UsageError extends Error {
  override name = 'UsageError';
}
