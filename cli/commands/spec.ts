import type { Command } from 'commander';
import { type ClauseCoverage, coverage } from '../../fixtures/coverage.ts';
import { allProperties, properties } from '../../properties/catalog.ts';
import { incidentProperties } from '../../properties/incidents.ts';
import type { Property } from '../../properties/questions/index.ts';
import { basisText } from '../../reports/basis.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { type Context, print } from '../context.ts';
import { unknownName } from '../names.ts';
import { type OutputOptions, withFormat } from '../options.ts';

type SpecOptions = OutputOptions & { readonly coverage?: true };

/** `spec`: the clauses and their properties, all about a few of them, or with `--coverage` how much there is for each. */
export function defineSpec(command: Command, context: Context): void {
  command
    .argument('[clause...]', 'show everything about these clauses, or about a property and its clauses: R05, SL-4')
    .option(
      '--coverage',
      'count the rules, properties, mutants and fixtures of each clause, and say whether it is tested over MySQL',
    );
  withFormat(command).action((named: readonly string[], options: SpecOptions) => {
    const clauses = named.length === 0 ? coverage().clauses : [...new Set(named.flatMap(clausesOf))];
    if (options.coverage === true) return tellCoverage(clauses, options, context);
    if (named.length === 0) return tellClauses(clauses, options, context);
    return tellAll(
      allProperties.filter(({ id }) => named.some((name) => name.toUpperCase() === id)),
      clauses,
      options,
      context,
    );
  });
}

/** The clause of that name, or those of the property. */
function clausesOf(name: string): readonly ClauseCoverage[] {
  const { clauses } = coverage();
  const property = allProperties.find(({ id }) => id === name.toUpperCase());
  const wanted = property?.clauses ?? [name.toUpperCase()];
  const found = clauses.filter(({ id }) => wanted.includes(id));
  if (property !== undefined || found.length > 0) return found;
  const ids = [...clauses, ...allProperties].map(({ id }) => id);
  throw unknownName('clause or property', name, ids);
}

function tellClauses(clauses: readonly ClauseCoverage[], { format }: SpecOptions, context: Context): void {
  const listed = clauses.map(({ id }) => ({ id, properties: properties.filter(speaksFor(id)).map(shown) }));
  print(context, format, { clauses: listed, inspection: incidentProperties.map(shown) }, () => {
    const rows = listed.flatMap(({ id, properties: own }) => own.map((each) => [id, each.id, each.level, each.title]));
    const inside = incidentProperties.map(({ id, level, title }) => ['-', id, level, title]);
    return alignedTable(['clause', 'property', 'level', 'promise'], [...rows, ...inside]);
  });
}

function tellAll(
  named: readonly Property[],
  clauses: readonly ClauseCoverage[],
  { format }: SpecOptions,
  context: Context,
): void {
  const details = named.map((property) => {
    const { form, needs, basis, basisOfKinds } = property;
    return { ...shown(property), form, needs, basis, basisOfKinds };
  });
  print(context, format, { clauses, properties: details }, () =>
    [...named.map(propertyText), ...clauses.map(clauseText)].join('\n\n'),
  );
}

const looksAt: Readonly<Record<Property['form'], string>> = {
  law: 'a pure decision that the target answers',
  outcome: 'how one command ended, given what was seen before and after it',
  always: 'each observation of the target',
  step: 'two consecutive observations',
  eventually: 'a whole run: something must have happened within a certain time',
};

function propertyText({ id, level, suite, title, form, check, needs, basis, basisOfKinds = {} }: Property): string {
  return [
    `${id} (${level}, ${suite}): ${title}`,
    ...(basis === undefined ? [] : [`this is ${basisText(basis)}`]),
    ...Object.entries(basisOfKinds).map(([kind, each]) => `"${kind}" is ${basisText(each)}`),
    `checks: ${check === undefined ? looksAt[form] : 'what happens inside a stepped frontend, whichever suites were chosen'}`,
    `needs: ${listOf(needs)}`,
  ].join('\n');
}

function clauseText({ id, suite, promise, rules, mutants, fixtures, wire }: ClauseCoverage): string {
  const own = properties.filter(speaksFor(id)).map((each) => [each.id, each.level, each.title]);
  return [
    `${id} (${suite}): ${promise}`,
    alignedTable(['property', 'level', 'promise'], own),
    `rules: ${listOf(rules)}`,
    `mutants: ${listOf(mutants)}`,
    `fixtures: ${listOf(fixtures)}`,
    `checked over MySQL: ${wire ? 'yes' : 'no'}`,
  ].join('\n');
}

function tellCoverage(clauses: readonly ClauseCoverage[], { format }: SpecOptions, context: Context): void {
  const { unchecked } = coverage();
  print(context, format, { clauses, unchecked }, () => {
    const rows = clauses.map(({ id, rules, properties: own, mutants, fixtures, wire, promise }) => [
      id,
      ...[rules, own, mutants, fixtures].map((names) => (names.length === 0 ? '-' : String(names.length))),
      wire ? 'yes' : '-',
      promise,
    ]);
    const reasons = unchecked.map(({ id, clauses: of, reason }) => [id, of.join(' ') || '-', reason]);
    return [
      alignedTable(['clause', 'rules', 'properties', 'mutants', 'fixtures', 'MySQL', 'promise'], rows),
      alignedTable(['not checked', 'clauses', 'why'], reasons),
    ].join('\n\n');
  });
}

function listOf(names: readonly string[]): string {
  return names.join(', ') || 'none';
}

function speaksFor(clause: string): (property: Property) => boolean {
  return ({ clauses }) => clauses.includes(clause);
}

function shown({ id, title, level, suite }: Property): { id: string; title: string; level: string; suite: string } {
  return { id, title, level, suite };
}
