// A Secret often holds a Service's name, a port or a word like "true". Replacing those would hide nothing and break the application.
import { list, record, str } from '../../cli/kubectl/object.ts';
import { isObject } from '../../lib/json.ts';

export interface Field {
  /** `.spec.containers.0.image` */
  readonly path: string;
  readonly text: string;
}

const ALWAYS_PUBLIC = /^(?:|~|null|true|false|localhost|default|svc|cluster|local|\d{1,3})$/i;
const IDENTIFIER = /\.(?:name|namespace|image|key|host|path|mountPath|\w+Name)$|\.(?:labels|matchLabels|selector)\./;
const BUILT_IN_GROUP = /^(?:v1$|\w+\/|[\w.]+\.k8s\.io\/)/;
/** In a built-in kind, only these fields can repeat a password. The others have a meaning, such as `imagePullPolicy`. */
const FREE_TEXT =
  /\.(?:value|url|args|command|data|binaryData|annotations|parameters|options|volumeAttributes)(?:\.|$)/;

export function fieldsIn(value: unknown, path = ''): Field[] {
  if (Array.isArray(value) || isObject(value))
    return Object.entries(value).flatMap(([key, child]) => fieldsIn(child, `${path}.${key}`));
  return typeof value === 'string' || typeof value === 'number' ? [{ path, text: String(value) }] : [];
}

/** A pipeline has yet to substitute it. */
export const isVariable = (value: string): boolean => /^\$(?:\{\w+\}|[A-Z]+_[A-Z_]+)$/.test(value);

/** Such a value may occur in other text by chance. */
export const isCommonWord = (value: string): boolean => value.length < 6 || /^[A-Za-z][a-z]{0,11}$/.test(value);

/** A value is public if it identifies or configures something, or if it is a common word that the other manifests use as well. */
export function publicValueTest(
  manifests: readonly unknown[],
  fileNames: readonly string[],
): (value: string) => boolean {
  const fields = manifests.flatMap(itemsOf).flatMap((manifest) => {
    const isBuiltIn = BUILT_IN_GROUP.test(str(manifest, 'apiVersion'));
    return fieldsIn(withoutSecretValues(manifest)).map((field) => ({
      ...field,
      isName: IDENTIFIER.test(field.path) || (isBuiltIn && !FREE_TEXT.test(field.path)),
    }));
  });
  const names = [...fileNames, ...fields.filter(({ isName }) => isName).map(({ text }) => text)].join('\n');
  // A variable whose whole value is such a word gets the same replacement, so it doesn't count.
  const words = new Set(
    fields.flatMap(({ path, text }) =>
      (path.endsWith('.value') && /^[a-z]{6,}$/i.test(text) ? path : `${path} ${text}`).split(/\W+/),
    ),
  );
  return (value) =>
    ALWAYS_PUBLIC.test(value) ||
    isVariable(value) ||
    (isCommonWord(value) && words.has(value)) ||
    isPartOfName(value, names);
}

const isPartOfName = (value: string, names: string): boolean =>
  isCommonWord(value) ? `\n${names}\n`.includes(`\n${value}\n`) : !value.includes('\n') && names.includes(value);

const itemsOf = (manifest: unknown): unknown[] =>
  str(manifest, 'kind') === 'List' ? list(manifest, 'items').flatMap(itemsOf) : [manifest];

function withoutSecretValues(value: unknown): unknown {
  const kind = str(value, 'kind');
  if (/^(?:Kustomization|Component|SecretGenerator|SecretList)$/.test(kind)) return {};
  if (kind === 'Secret') {
    const keys = Object.keys({ ...record(value, 'data'), ...record(value, 'stringData') });
    return { name: str(value, 'metadata', 'name'), keys };
  }
  return value;
}
