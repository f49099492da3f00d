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
      says: `Its deletion waits until a controller removes these finalizers: ${finalizers.join(', ')}.`,
    };
  const owned = ownedBy(world, stored).map((one) => `${objectOf(one).kind ?? ''} ${partsOfKey(one.key).name}`);
  const more = owned.length > MAX_NAMES ? ` and ${owned.length - MAX_NAMES} more` : '';
  const details = owned.length === 0 ? [] : [`It owns ${owned.slice(0, MAX_NAMES).join(', ')}${more}.`];
  const seen = scalarText(fieldOf(fieldOf(object, 'status'), 'observedGeneration'));
  if (seen !== undefined && seen !== String(generation))
    return { bad: false, says: 'Its controller has not yet acted on the last change.', details };
  const { text, bad, message = '' } = statusOf(stored);
  if (text !== '')
    return { bad, says: `Its status says: ${text}.`, details: [...(message === '' ? [] : [message]), ...details] };
  if (owned.length > 0 || fieldOf(object, 'status') !== undefined)
    return { bad: false, says: 'Its status has no phase and no condition.', details };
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
    return { bad: false, says: `It goes when all objects of its kind are gone. etcd still has ${objects}.` };
  const conditions = conditionsIn(status);
  if (conditions.some((one) => one.type === 'Established' && one.status === 'True'))
    return { bad: false, says: `The API servers serve the kind ${spec.names.kind}. etcd has ${objects} of it.` };
  const details = conditions.flatMap((one) =>
    one.type === 'NamesAccepted' && one.status === 'False' ? one.message : [],
  );
  return { bad: details.length > 0, says: `The API servers do not serve the kind ${spec.names.kind} yet.`, details };
}
