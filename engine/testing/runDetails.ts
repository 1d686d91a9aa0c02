import * as fc from 'fast-check';

/** How a run of fast-check has ended. Unlike `fc.assert`, this does not throw if the property fails. */
export async function runDetailsOf<T>(
  property: fc.Property<T>,
  parameters: fc.Parameters<T> = {},
): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  await fc.assert(property, {
    ...parameters,
    noDefaultPlugins: true,
    plugins: [() => ({ onAllRunsComplete: resolve })],
  });
  return promise;
}
