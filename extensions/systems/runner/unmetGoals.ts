/**
 * What a driver has declared, and a run cannot try. Each could have shown a violation, so it becomes a goal that no
 * scenario reaches, and the promises about the loss of data get no verdict.
 */

import type { Goal } from '../../../engine/search/index.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import type { MachineLimit } from '../../../reports/cases/kind.ts';
import { adviceFor } from '../scenarios/advice.ts';
import type { SystemProperty } from '../scenarios/check.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import { lackingFor, namesIn } from '../scenarios/faultSelection.ts';
import type { AnyKind, SystemScenario } from '../scenarios/kind.ts';

interface Setting {
  readonly kind: AnyKind;
  readonly driver: SystemDriver;
  readonly selection: {
    readonly scenarios?: readonly string[] | undefined;
    readonly nemesis?: string | readonly string[] | undefined;
  };
  readonly machineLimits: readonly MachineLimit[];
}

type Unmet = Pick<Goal<SystemScenario>, 'situation' | 'obstacle'>;

function untriedFault(name: string, title: string, remedy: string): Unmet {
  const key = name.includes('-') ? `'${name}'` : name;
  return {
    situation: { id: `holdsUnder/${name}`, text: `the promise holds under ${title}` },
    obstacle: `${remedy}, or declare notPromised: { ${key}: REASON }`,
  };
}

function lackingPrograms({ driver: { missingPrograms = [] }, machineLimits }: Setting): readonly Unmet[] {
  return machineLimits
    .filter(({ fault }) => missingPrograms.includes(fault))
    .map(({ fault, what, remedy }) => untriedFault(fault, what, remedy));
}

/** A fault that `--nemesis` or `notPromised` leaves out is waived. */
function lackingFaults({ kind, driver, selection }: Setting): readonly Unmet[] {
  const names = namesIn(selection.nemesis);
  const isSelection = names.length > 0 && !names.includes('all');
  const promised = kind.promisedFaults?.(driver) ?? [];
  return (kind.faults ?? []).flatMap((fault) => {
    const { name, title = name } = fault;
    // A fault without a title is always on.
    if (isSelection && fault.title !== undefined) return [];
    const lacking = lackingFor(fault, driver);
    if (!promised.includes(name) || lacking.length === 0 || driver.notPromised?.[name] !== undefined) return [];
    const reason = driver.unavailable?.[name] ?? adviceFor(lacking, driver);
    return untriedFault(name, title, `the budget names ${name}, which cannot be tried: ${reason}`);
  });
}

function untriedMethod(method: string, obstacle: string): Unmet {
  return {
    situation: { id: `holdsWith/${method}`, text: `the promise holds in the checks that need ${method}` },
    obstacle,
  };
}

function lackingMethods({ kind, driver }: Setting): readonly Unmet[] {
  const broken = (driver.givenUp ?? []).filter((method) => kind.isOwnMethod?.(driver, method) !== false);
  return [
    ...broken.map((method) => untriedMethod(method, `${adviceFor([method], driver)}; mend ${method}, or remove it`)),
    ...(kind.forgottenMethods?.(driver) ?? []).map((method) =>
      untriedMethod(method, `${adviceFor([method], driver)}, or remove the methods that need it`),
    ),
  ];
}

/** A run of named scenarios does not set out to try every fault. */
export function unmetGoals(setting: Setting, properties: readonly SystemProperty[]): readonly Goal<SystemScenario>[] {
  const aboutLoss = properties.filter(({ isAboutLoss }) => isAboutLoss);
  const decides = (aboutLoss.length > 0 ? aboutLoss : properties).map(({ id }) => id);
  const faults = setting.selection.scenarios?.length ? [] : [...lackingPrograms(setting), ...lackingFaults(setting)];
  const distinct = distinctBy([...faults, ...lackingMethods(setting)], ({ situation }) => situation.id);
  return distinct.map((unmet) => ({ ...unmet, decides, cases: [] }));
}
