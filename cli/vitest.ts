/** The entry point `tabletproof/vitest`. */

export { type ComparisonSettings, comparison } from '../extensions/compare/vitest/comparison.ts';
export * from '../reports/vitest/conformance.ts';
