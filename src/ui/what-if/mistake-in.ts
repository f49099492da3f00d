import { decode, DecodeError } from '../../api/decode.ts';
import * as lateKinds from '../../api/kinds/late-definitions.ts';
import { KINDS } from '../../api/scheme.ts';
import { addDefinitions, validateCreate, withDefaults } from '../../api/strategy/index.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import { must } from '../../lib/assert.ts';
import type { JsonObject } from '../../lib/json.ts';

/** Why the API server would reject a workload's manifest. */
export function mistakeIn(manifest: JsonObject): string | undefined {
  addDefinitions(Object.values(lateKinds));
  const kind = must(KINDS.find((each) => each.kind === manifest['kind']));
  try {
    const object = decode(kind.type, manifest).value as unknown as KubeObject;
    return validateCreate(kind, withDefaults(kind, object))?.message;
  } catch (error) {
    if (error instanceof DecodeError) return error.message;
    throw error;
  }
}
