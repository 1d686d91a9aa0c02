import { rankOf } from '../recovery/consequences.ts';
import { comparedSubjects } from '../traces/differences.ts';
import { type Change, type Symptom, severities } from '../types.ts';

/** Groups symptoms by their probable cause, the worst first. */
export function changesOf(symptoms: readonly Symptom[]): Change[] {
  const left = new Set(
    symptoms.toSorted(
      (one, other) =>
        clarityOf(one) - clarityOf(other) ||
        harmOf(one) - harmOf(other) ||
        Number(one.incident === undefined) - Number(other.incident === undefined) ||
        stepsOf(one) - stepsOf(other),
    ),
  );
  const changes: Change[] = [];
  for (const first of left) {
    const group: [Symptom, ...Symptom[]] = [first];
    left.delete(first);
    for (const member of group)
      for (const other of left) if (areRelated(member, other) && left.delete(other)) group.push(other);
    changes.push({ severity: severityOf(first), symptoms: group });
  }
  return changes.sort(
    (one, other) =>
      severities.indexOf(one.severity) - severities.indexOf(other.severity) ||
      harmOf(one.symptoms[0]) - harmOf(other.symptoms[0]) ||
      depthOf(one) - depthOf(other),
  );
}

function severityOf({ breaks, fixes }: Symptom): Change['severity'] {
  if (breaks.length > 0) return 'violation';
  return fixes.length > 0 ? 'fix' : 'change';
}

/** A promise says more about a cause than a mere difference does. But a cause that does lasting harm is no fix. */
function clarityOf(symptom: Symptom): number {
  const isHarmful = symptom.breaks.length === 0 && harmOf(symptom) < rankOf();
  return ['violation', 'harm', 'fix', 'change'].indexOf(isHarmful ? 'harm' : severityOf(symptom));
}

function harmOf({ example }: Symptom): number {
  return rankOf(example?.consequences);
}

function stepsOf({ example }: Symptom): number {
  return example?.scenario.commands.length ?? Number.MAX_SAFE_INTEGER;
}

/** How far from a client the change lies. */
function depthOf({ symptoms: [{ example, incident }] }: Change): number {
  if (incident !== undefined) return -1;
  return comparedSubjects.indexOf(example?.differences[0]?.subject ?? 'listing');
}

function areRelated(one: Symptom, other: Symptom): boolean {
  return leadsInto(one, other) || leadsInto(other, one);
}

/** They concern the same promise, or what differs first in one also differs in the other. A law goes with its family of properties. */
function leadsInto(one: Symptom, other: Symptom): boolean {
  if ((one.incompatibility ?? other.incompatibility) !== undefined) return one.aspects[0] === other.aspects[0];
  const named = ({ property }: { property: string }): string =>
    one.example === undefined ? property.replace(/-.*/, '') : property;
  const share = (how: 'breaks' | 'fixes'): boolean =>
    one[how].some((each) => other[how].map(named).includes(named(each)));
  if (share('breaks') || share('fixes')) return true;
  const [aspect = ''] = one.aspects;
  return other.aspects.includes(aspect) && (aspect !== 'answer Outcome' || statementOf(one) === statementOf(other));
}

/** Different statements are refused for different reasons, but all steps of a load belong together. */
function statementOf({ example }: Symptom): string | undefined {
  const command = example?.scenario.commands[example.step - 1];
  return command !== undefined && 'load' in command ? 'load' : command?.do;
}
