// Selects devices with expressions. Models k8s.io/dynamic-resource-allocation/cel. Only modules that load late may import it.
import { memoize } from '../../lib/memoize.ts';
import { compile, objectOf, type Problem, type Program } from '../cel/check.ts';
import { evaluate } from '../cel/evaluate.ts';
import { QUANTITY, toQuantity } from '../cel/functions/quantity.ts';
import { toSemver } from '../cel/functions/semver.ts';
import { isMap, typeOf, type CelMap, type Key, type Value } from '../cel/values.ts';
import type { Device, DeviceAttribute } from '../types.gen.ts';
import { splitName } from './claims.ts';

const DEVICE = objectOf('kubernetes.DRADevice', {
  driver: 'string',
  attributes: 'map<string, map<string, dyn>>',
  capacity: `map<string, map<string, ${QUANTITY}>>`,
  allowMultipleAllocations: 'bool',
});

export const compileSelector = memoize((text): Program | Problem => {
  const program = compile(text, new Map([['device', DEVICE]]), true);
  if ('problem' in program) return { problem: `compilation failed: ${program.problem}` };
  const { type } = program;
  return type === 'bool' || type === 'dyn'
    ? program
    : { problem: `must evaluate to bool or the unknown type, not ${type}` };
});

/** A text is the reason why the expression failed. */
export function matchesDevice(text: string, driver: string, device: Device): boolean | string {
  const selector = compileSelector(text);
  if ('problem' in selector) return selector.problem;
  const { value = null, error } = evaluate(selector, {
    get: (name) => (name === 'device' ? viewOf(driver, device) : undefined),
  });
  return (
    error ?? (typeof value === 'boolean' ? value : `CEL result of type ${typeOf(value)} could not be converted to bool`)
  );
}

function viewOf(driver: string, { attributes = {}, capacity = {}, allowMultipleAllocations = false }: Device): CelMap {
  return new Map<Key, Value>([
    ['driver', driver],
    ['attributes', byDomain(driver, attributes, valueOf)],
    ['capacity', byDomain(driver, capacity, ({ value }) => toQuantity(value))],
    ['allowMultipleAllocations', allowMultipleAllocations],
  ]);
}

/** An unknown domain has no entries, so that `has(device.attributes["other"].a)` is false. */
class Domains extends Map<Key, Value> {
  override get(key: Key): Value {
    return super.get(key) ?? new Map<Key, Value>();
  }
}

/** Names without a domain belong to the driver. */
function byDomain<T>(driver: string, named: Readonly<Record<string, T>>, of: (value: T) => Value): CelMap {
  const domains = new Domains();
  for (const [name, value] of Object.entries(named)) {
    const [domain, id] = splitName(name, driver);
    const known = domains.get(domain);
    domains.set(domain, new Map([...(isMap(known) ? known : []), [id, of(value)]]));
  }
  return domains;
}

function valueOf({ int, bool, string, version }: DeviceAttribute): Value {
  if (int !== undefined) return BigInt(int);
  if (version !== undefined) return toSemver(version);
  return bool ?? string ?? null;
}
