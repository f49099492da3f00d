// The placeholders of image.yaml: `${hostname}`, `${env:NAME}` and `${env:NAME:-default}`. `$${` is a literal `${`.

/** How each kind is written. */
export const PLACEHOLDER_FORMS = {
  hostname: '${hostname}',
  env: '${env:NAME}',
  file: '${file:/PATH}',
  query: '${query:NAME}',
  call: '${call:DEPENDENCY}',
  counter: '${counter:NAME}',
  error: '${error}',
} as const;

export type PlaceholderKind = keyof typeof PLACEHOLDER_FORMS;

export interface Placeholder {
  /** As it was written. */
  readonly source: string;
  /** Undefined if the placeholder is malformed or unknown. */
  readonly kind: PlaceholderKind | undefined;
  readonly name: string;
  /** Replaces a value that is empty or unavailable. */
  readonly fallback: string | undefined;
}

const WELL_FORMED = /^\$\{(?:(hostname|error)|(env|query|call|counter|file(?=:\/)):([^:\s{}]+)(?::-([^{}]*))?)\}$/;

function readPlaceholder(source: string): Placeholder {
  const [, bare, named, name = '', fallback] = WELL_FORMED.exec(source) ?? [];
  return { source, kind: (bare ?? named) as PlaceholderKind | undefined, name, fallback };
}

/** Splits a template into literal text and placeholders. */
export function parseTemplate(template: string): readonly (string | Placeholder)[] {
  return template.split(/(\$\$\{|\$\{[^}\n]*\}?)/).map((part, index) => {
    if (index % 2 === 0) return part;
    return part === '$${' ? '${' : readPlaceholder(part);
  });
}

export const placeholdersIn = (template = ''): readonly Placeholder[] =>
  parseTemplate(template).filter((part) => typeof part !== 'string');
