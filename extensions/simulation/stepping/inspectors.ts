import type { AsyncSession, Incident, Inspection } from '../../../adapters/adapter.ts';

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

/** The session, whose incidents also have the facts that hold of its scenario by then. */
export function withFacts(
  session: AsyncSession,
  scenario: Required<Pick<Incident, 'facts'> & Pick<Inspection, 'tablesByFact'>>,
): AsyncSession {
  const inspect: Inspector = async (isLast) => {
    const { incidents, ...rest } = await inspectAll(session.inspect === undefined ? [] : [session.inspect], isLast);
    return {
      ...rest,
      incidents: incidents.map((each) => ({ ...each, facts: { ...each.facts, ...scenario.facts } })),
      ...(incidents.length > 0 && { tablesByFact: scenario.tablesByFact }),
    };
  };
  return { ...session, inspect };
}
