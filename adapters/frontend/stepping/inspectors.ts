import type { Inspection } from '../../adapter.ts';

/** Some of the checks inside a frontend, for one scenario. */
export type Inspector = (isLast: boolean) => Promise<Inspection>;

/** Asks each in turn. */
export async function inspectAll(inspectors: readonly Inspector[], isLast: boolean): Promise<Inspection> {
  const all: Inspection[] = [];
  for (const inspect of inspectors) all.push(await inspect(isLast));
  const { overlap } = all.find((each) => each.overlap !== undefined) ?? {};
  return {
    ...(overlap && { overlap }),
    checked: all.flatMap(({ checked }) => checked),
    incidents: all.flatMap(({ incidents }) => incidents),
  };
}
