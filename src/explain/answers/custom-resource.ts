import { objectOf, partsOfKey } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import {
  conditionsIn,
  fieldOf,
  ownedBy,
  prefixOf,
  readDefinition,
  scalarText,
  statusOf,
} from '../../observe/selectors/custom-resources.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';

const MAX_NAMES = 4;

/** The page does not know the meaning of a custom kind. It tells the traces that a controller has left. */
export function answerOfCustomResource(world: World, stored: StoredObject): Answer {
  const object = objectOf(stored);
  const { deletionTimestamp, finalizers = [], generation } = object.metadata ?? {};
  if (deletionTimestamp !== undefined)
    return {
      bad: false,
      says: `It won't be deleted until a controller removes these finalizers: ${finalizers.join(', ')}.`,
    };
  const owned = ownedBy(world, stored).map((child) => `${objectOf(child).kind ?? ''} ${partsOfKey(child.key).name}`);
  const more = owned.length > MAX_NAMES ? ` and ${owned.length - MAX_NAMES} more` : '';
  const details = owned.length === 0 ? [] : [`It owns ${owned.slice(0, MAX_NAMES).join(', ')}${more}.`];
  const seen = scalarText(fieldOf(fieldOf(object, 'status'), 'observedGeneration'));
  if (seen !== undefined && seen !== String(generation))
    return { bad: false, says: 'Its controller has not yet acted on the last change.', details };
  const { text, bad, message = '' } = statusOf(stored);
  if (text !== '')
    return {
      bad,
      says: `It reports this status: ${text}.`,
      details: [...(message === '' ? [] : [message]), ...details],
    };
  if (owned.length > 0 || fieldOf(object, 'status') !== undefined)
    return { bad: false, says: 'Its status has no phase or conditions.', details };
  return {
    bad: false,
    says: 'It has no status and owns nothing.',
    details: ['Kubernetes only stores a custom resource. A controller must watch its kind and act on it.'],
  };
}

export function answerOfDefinition(world: World, stored: StoredObject): Answer | undefined {
  const definition = readDefinition(stored);
  if (definition === undefined) return undefined;
  const { metadata, spec, status } = definition;
  const objects = counted(storedUnder(world, prefixOf(definition)).length, 'object');
  if (metadata.deletionTimestamp !== undefined)
    return { bad: false, says: `It will be removed once all objects of its kind are gone. etcd still has ${objects}.` };
  const conditions = conditionsIn(status);
  if (conditions.some((condition) => condition.type === 'Established' && condition.status === 'True'))
    return {
      bad: false,
      says: `The API servers serve the kind ${spec.names.kind}. etcd stores ${objects} of this kind.`,
    };
  const details = conditions.flatMap((condition) =>
    condition.type === 'NamesAccepted' && condition.status === 'False' ? condition.message : [],
  );
  return { bad: details.length > 0, says: `The API servers do not serve the kind ${spec.names.kind} yet.`, details };
}
