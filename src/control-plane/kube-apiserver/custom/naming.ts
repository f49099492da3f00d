// Accepts the names of a definition and establishes it. Models the naming, establishing and approval controllers of apiextensions-apiserver.
import { isConditionTrue, withCondition } from '../../../api/conditions.ts';
import { approvalOf } from '../../../api/kinds/custom-resource-definition/approval.ts';
import { quote } from '../../../api/status.ts';
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionCondition as Condition,
  CustomResourceDefinitionNames as Names,
  CustomResourceDefinitionStatus as Status,
} from '../../../api/types.gen.ts';

const INITIAL = 'the initial names have been accepted';

/** The next status. A definition is established one write after its names were accepted. `all`: every definition of the cluster. */
export function nextStatus(
  definition: CustomResourceDefinition,
  all: readonly CustomResourceDefinition[],
  now: string,
): Status {
  const { status = {} } = definition;
  const others = all.filter(
    ({ metadata, spec }) => spec.group === definition.spec.group && metadata.name !== definition.metadata.name,
  );
  const { acceptedNames, conflict } = acceptNames(definition, others);
  const next: Condition[] = [
    {
      type: 'NamesAccepted',
      ...(conflict ?? { status: 'True', reason: 'NoConflicts', message: 'no conflicts found' }),
    },
  ];
  if (!isConditionTrue(status.conditions, 'Established'))
    next.push({ type: 'Established', ...establishment(conflict === undefined, status) });
  const approval = approvalOf(definition);
  const isApproved = approval?.reason === 'ApprovedAnnotation';
  if (approval !== undefined)
    next.push({ type: 'KubernetesAPIApprovalPolicyConformant', status: isApproved ? 'True' : 'False', ...approval });
  const conditions = next.reduce<readonly Condition[]>(
    (list, condition) => withCondition(list, { ...condition, lastTransitionTime: now }),
    status.conditions ?? [],
  );
  return { ...status, acceptedNames, conditions };
}

function establishment(hasNames: boolean, { conditions }: Status): Omit<Condition, 'type'> {
  if (!hasNames) return { status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' };
  return isConditionTrue(conditions, 'NamesAccepted')
    ? { status: 'True', reason: 'InitialNamesAccepted', message: INITIAL }
    : { status: 'False', reason: 'Installing', message: INITIAL };
}

const NAMES = [
  ['plural', 'PluralConflict', resourceNames],
  ['singular', 'SingularConflict', resourceNames],
  ['shortNames', 'ShortNamesConflict', resourceNames],
  ['kind', 'KindConflict', kindNames],
  ['listKind', 'ListKindConflict', kindNames],
] as const;

function resourceNames({ plural, singular = '', shortNames = [] }: Names): readonly string[] {
  return [plural, singular, ...shortNames];
}

function kindNames({ kind, listKind = '' }: Names): readonly string[] {
  return [kind, listKind];
}

/** A name in conflict keeps its accepted value. The condition names the last conflict. */
function acceptNames(
  { spec, status }: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
): { readonly acceptedNames: Names; readonly conflict: Omit<Condition, 'type'> | undefined } {
  const before = status?.acceptedNames ?? { plural: '', kind: '' };
  const acceptedNames = { ...spec.names };
  let conflict: Omit<Condition, 'type'> | undefined;
  for (const [field, reason, namesOf] of NAMES) {
    const used = others.flatMap((other) => (other.status?.acceptedNames ? namesOf(other.status.acceptedNames) : []));
    const own = [before[field] ?? []].flat();
    const taken = [spec.names[field] ?? []].flat().filter((name) => used.includes(name) && !own.includes(name));
    if (taken.length === 0) continue;
    const texts = taken.map((name) => `${quote(name)} is already in use`).join(', ');
    conflict = { status: 'False', reason, message: taken.length === 1 ? texts : `[${texts}]` };
    Object.assign(acceptedNames, { [field]: before[field] });
  }
  return { acceptedNames, conflict };
}
