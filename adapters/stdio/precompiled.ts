/**
 * Checks of the answers that come at every step, which say only whether an answer fits. The build replaces this file by their compiled
 * code, because loading Ajv and compiling them would take a tenth of a short campaign. The sources do without them.
 */
export const precompiled: Readonly<Partial<Record<string, (answer: unknown) => boolean>>> = {};
