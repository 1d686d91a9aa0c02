import { TargetError } from '../adapters/adapter.ts';
import { UsageError } from '../adapters/usageError.ts';
import { codeOf, DataError, MissingInputError, messageOf, OutputError } from '../fixtures/errors.ts';
import { InvalidRecordingError } from '../reports/recordings/vectors/errors.ts';
import { exits } from './exits.ts';

export { UsageError };

/** The surroundings keep the command from working, for example a port that is taken. */
export class ConfigurationError extends Error {
  /**
   * @param message what is wrong, and what to do about it.
   * @param cause what the operating system said.
   */
  constructor(message: string, cause?: unknown) {
    super(message, { cause });
    this.name = 'ConfigurationError';
  }
}

/**
 * What to throw for an error of a server that was to listen. What the operating system refuses has a code; anything else is a defect.
 * @param options those that choose the address
 */
export function listeningError(error: unknown, address: string, options = '--host or --port'): unknown {
  if (codeOf(error) === undefined) return error;
  return new ConfigurationError(`cannot listen on ${address}: ${messageOf(error)}. Choose another ${options}.`, error);
}

/** The exit code of anything that was thrown. */
export function exitOfError(error: unknown): number {
  if (error instanceof UsageError) return exits.usage;
  // By its name, since its class would make even --help load all properties.
  if (error instanceof Error && error.name === 'CustomPropertyError') return exits.usage;
  if (error instanceof DataError || error instanceof InvalidRecordingError) return exits.data;
  if (error instanceof MissingInputError) return exits.noInput;
  if (error instanceof TargetError) return exits.unavailable;
  if (error instanceof ConfigurationError || error instanceof OutputError) return exits.configuration;
  return exits.internal;
}
