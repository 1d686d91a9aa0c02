import { join } from 'node:path';
import type { Command } from 'commander';
import { allCapabilities, type Capability } from '../../adapters/adapter.ts';
import { designedAs } from '../../adapters/stdio/design.ts';
import type { Fixture, LawCase } from '../../fixtures/documents.ts';
import { type Departures, withDesign } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import { hasUnequalTablets } from '../../model/replication/usage.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import type { Suite } from '../../properties/questions/index.ts';
import { knownId } from '../../properties/selection.ts';
import { clausesOfSubjects, isBaseSuite } from '../../properties/subjects.ts';
import { type Case, needsOf } from '../../reports/expectations/cases.ts';
import { forDesign } from '../../reports/expectations/designs.ts';
import { drawnClauses, drawnExercises, isDrawn } from '../../reports/expectations/exercises/drawn.ts';
import { exercises } from '../../reports/expectations/exercises/exercises.ts';
import { lawExercises } from '../../reports/expectations/exercises/laws.ts';
import { indexFile, indexText } from '../../reports/expectations/pack.ts';
import { caseText } from '../../reports/expectations/text.ts';
import { openFixtureFolder } from '../../reports/folders/fixtures.ts';
import { alignedTable, numeric } from '../../reports/formats/alignedTable.ts';
import { counted } from '../../reports/text.ts';
import { withNemesis } from '../cases/nemesis.ts';
import { caseTargetFor } from '../cases/targets.ts';
import { tuneForShortRun } from '../compiling.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { exits } from '../exits.ts';
import { faultCases, type Missing } from '../generating/faultCases.ts';
import { type OutputOptions, withDrawing, withFormat, withProfile } from '../options.ts';
import { chosenMutants, type PlantOptions } from '../plantedFaults.ts';
import { progressLine } from '../progress.ts';
import { narrowed, type SelectOptions, withSelection } from '../selecting.ts';
import { openTarget, parseTarget } from '../targets/registry.ts';
import { expectAsOrdered } from '../threads/caseOrders.ts';
import { mapInThreads, threadCount, withJobs } from '../threads/threads.ts';
import { commandsValue, designValue } from '../values.ts';

type GenerateOptions = OutputOptions &
  PlantOptions &
  SelectOptions & {
    readonly out: string;
    readonly target?: string;
    readonly without?: readonly Capability[];
    readonly design?: Departures;
  };

/** A case before it has its expected results. An exercise has no mutant. */
interface Draft {
  readonly file: string;
  readonly mutant?: string;
  readonly document: Fixture | LawCase;
}

/** So many cases are worth starting a thread for. */
const CASES_OF_A_THREAD = 30;

const columns = ['mutant', 'property', ...numeric('commands'), 'caught by', 'file'];

/** `generate [MUTANT...]`: writes a pack of cases with expected results, or the cases of some planted faults. */
export function defineGenerate(command: Command, context: Context): void {
  command
    .argument('[mutant...]', 'write only the cases of these mutants, and no index')
    .option('--out <dir>', 'folder of the fixtures', 'tabletproof-fixtures')
    .option(
      '--target <target>',
      'only the cases that this system can run; it is asked what it can do, and nothing else',
    )
    .option(
      '--design <json>',
      'write the cases for this design, such as {"keep":3}; by default for that of --target',
      designValue,
    )
    .option('--without <commands>', 'only the cases without these commands, separated by commas', commandsValue);
  withFormat(withProfile(withJobs(withSelection(withDrawing(withNemesis(command)))))).action(
    async (names: readonly string[], options: GenerateOptions) => {
      const entry = caseTargetFor(options.target ?? '');
      if (entry !== undefined) return (await import('../cases/generate.ts')).generateCases(entry, command, context);
      const searches =
        names.length > 0 ||
        ['runs', 'length', 'shrink'].some((option) => command.getOptionValueSource(option) === 'cli');
      context.exitWith(await generate(names, searches, options, context));
    },
  );
}

async function generate(
  names: readonly string[],
  searches: boolean,
  options: GenerateOptions,
  context: Context,
): Promise<number> {
  if (!searches) tuneForShortRun();
  const isPack = names.length === 0;
  const isSelected = selector(options);
  const { capabilities, design } = await abilitiesFor(options, context);
  const designed = designedAs(options.profile, options.design ?? design ?? {});
  const chosen = chosenMutants(names, options.suite)
    // A pack has one profile, and some faults show under another one only.
    .filter(({ profile }) => !isPack || profile === undefined || profile === options.profile.name)
    .filter(({ design }) => !isPack || withDesign(designed, design) === designed)
    // Its expectations know nothing of the commands of dense scenarios.
    .filter(({ isDense }) => !isPack || isDense !== true)
    .filter(({ expected, clauses }) => isSelected(expected, clauses));
  const index = isPack ? [indexFile] : [];
  using folder = openFixtureFolder(options.out, [...index, ...chosen.map(({ name }) => `${name}.json`)]);
  const found = await faultCases(chosen, searches, options, context);
  const missing = found.filter((each) => 'reason' in each);
  const drafts = [
    ...found.flatMap((each): Draft[] => ('reason' in each ? [] : [{ ...each, file: `${each.mutant}.json` }])),
    ...(isPack
      ? exerciseDrafts({ ...options, profile: designed }, isSelected([], drawnClauses)).filter(({ document }) =>
          isSelected([], document.clauses),
        )
      : []),
  ]
    .flatMap((draft) => draftFor(designed, draft))
    .flatMap((draft) => (isPack ? forSubjects(draft, options.suite) : [draft]))
    // A runner does not ask its program whether it takes unequal tablets.
    .filter(({ document }) => !(isPack && 'scenario' in document && hasUnequalTablets(document.scenario)))
    .filter(({ document }) => needsOf(document).every((need) => capabilities.has(need)));
  if (drafts.length + missing.length === 0)
    throw new UsageError('there is no case for this selection and these capabilities');
  folder.expectWritable(drafts.map(({ file }) => file));
  const cases = await withExpectedResults(drafts, options, context);
  const files = cases.map(({ file, document }) => [file, caseText(document)] as const);
  folder.write(new Map([...files, ...index.map((file) => [file, indexText(cases)] as const)]));
  printCases(cases, missing, isPack, options, context);
  return missing.length === 0 ? exits.conforms : exits.unknown;
}

/** Whether something about these properties and clauses is wanted. */
function selector(options: GenerateOptions): (properties: readonly string[], clauses: readonly string[]) => boolean {
  if (narrowed(options).only === undefined) return () => true;
  const { property = [], clause = [] } = options;
  const wanted = [...property.map((id) => knownId('property', id)), ...clause.map((id) => knownId('clause', id))];
  return (properties, clauses) => [...properties, ...clauses].some((id) => wanted.includes(id));
}

async function abilitiesFor(
  { target, without = [], profile }: GenerateOptions,
  { env }: Context,
): Promise<{ capabilities: ReadonlySet<Capability>; design?: Departures | undefined }> {
  const allowed = (all: Iterable<Capability>) => new Set([...all].filter((each) => !without.includes(each)));
  if (target === undefined) return { capabilities: allowed(allCapabilities) };
  const spec = parseTarget(target, env);
  if (spec.harm !== undefined)
    throw new UsageError(
      `generated fixtures are for programs that answer lines of JSON. For ${spec.name}, choose with --without`,
    );
  const opened = await openTarget(spec, profile, false);
  await opened.close();
  return { capabilities: allowed(opened.adapter.capabilities), design: opened.adapter.inForce?.design };
}

/** No law depends on a design. */
function draftFor(profile: Profile, draft: Draft): readonly Draft[] {
  const document = draft.document.kind === 'tabletproof-law' ? draft.document : forDesign(draft.document, profile);
  return document === undefined ? [] : [{ ...draft, document }];
}

function exerciseDrafts({ profile, seed, suite }: GenerateOptions, draws: boolean): readonly Draft[] {
  const scenarios = [...exercises(profile, seed), ...(draws ? drawnExercises(profile, seed) : [])].filter(
    (each) => isOfBaseSuite(each, suite) || isAboutSubjects(each, suite),
  );
  return [
    ...scenarios.map((document) => ({ file: `${document.id}.json`, document })),
    ...lawExercises(profile, seed, suite).map(({ id, law }) => ({ file: `${id}.json`, document: law })),
  ];
}

function isOfBaseSuite({ scenario, properties }: Fixture, chosen: readonly Suite[]): boolean {
  const bases = chosen.filter(isBaseSuite);
  return bases.some((each) => each === scenario.suite) || propertiesOf(bases).some(({ id }) => properties.includes(id));
}

/** A random scenario is about retention, or about repairs, whose slots it watches too. */
function isAboutSubjects(fixture: Fixture, chosen: readonly Suite[]): boolean {
  if (isDrawn(fixture) && fixture.scenario.topology.sharedData !== undefined) return chosen.includes('retention');
  if (isDrawn(fixture)) return chosen.includes('clones') || chosen.includes('slots');
  const { properties, clauses } = fixture;
  if (properties.length > 0) return propertiesOf(chosen).some(({ id }) => properties.includes(id));
  return clauses.every((clause) => clausesOfSubjects(chosen).includes(clause));
}

/** A case that is there for the sake of subjects says so, and then asks for nothing beyond them. */
function forSubjects(draft: Draft, chosen: readonly Suite[]): readonly Draft[] {
  const { document } = draft;
  const suite = chosen.filter((each) => !isBaseSuite(each)).join();
  if (suite === '' || document.kind === 'tabletproof-law' || isOfBaseSuite(document, chosen)) return [draft];
  if (!isAboutSubjects(document, chosen)) return [];
  return [{ ...draft, document: { ...document, scenario: { ...document.scenario, suite } } }];
}

type Written = Omit<Draft, 'document'> & { readonly document: Case };

async function withExpectedResults(
  drafts: readonly Draft[],
  options: GenerateOptions,
  { stderr }: Context,
): Promise<readonly Written[]> {
  const progress = progressLine(stderr);
  const documents = await mapInThreads(
    threadCount(options, drafts.length / CASES_OF_A_THREAD),
    ['expectAsOrdered', expectAsOrdered],
    drafts.map(({ document }) => document),
    (done) => progress.show(`${done}/${drafts.length} cases`),
  ).finally(() => progress.clear());
  return drafts.flatMap((draft, nth) => documents.slice(nth, nth + 1).map((document) => ({ ...draft, document })));
}

function printCases(
  cases: readonly Written[],
  missing: readonly Missing[],
  isPack: boolean,
  { out, format }: GenerateOptions,
  context: Context,
): void {
  const fixtures = cases.flatMap(({ mutant, document, file }) => {
    const [property, commands] =
      document.kind === 'tabletproof-law'
        ? [document.property, 0]
        : [document.properties.join(), document.scenario.commands.length];
    return mutant === undefined
      ? []
      : [{ mutant, property, commands, path: join(out, file), needsJudge: document.needsJudge === true }];
  });
  const practised = cases.filter(({ mutant }) => mutant === undefined).map(({ file }) => join(out, file));
  const rows = fixtures.map((each) => [
    each.mutant,
    each.property,
    String(each.commands),
    each.needsJudge ? 'replay' : 'expectations',
    each.path,
  ]);
  const needingReplay = fixtures.filter(({ needsJudge }) => needsJudge).length;
  const summary = [
    `${counted(cases.length, 'case')} with expected results, listed in ${join(out, indexFile)}`,
    `${fixtures.length} of them each expose a typical bug, and ${practised.length} exercise ordinary behaviour`,
    ...(needingReplay === 0
      ? []
      : [
          `In ${needingReplay} of them, the expected results leave room for the bug. ` +
            '`tabletproof replay` checks every property, and catches those too.',
        ]),
    `A runner skips a case if your program lacks a capability that ${indexFile} lists for it.`,
  ];
  print(
    context,
    format,
    { fixtures, missing, ...(isPack ? { exercises: practised, index: join(out, indexFile) } : {}) },
    () =>
      [
        ...(isPack ? summary : [alignedTable(columns, rows)]),
        ...missing.map(({ mutant, reason }) => `no fixture for ${mutant}: ${reason}`),
      ].join('\n'),
  );
}
