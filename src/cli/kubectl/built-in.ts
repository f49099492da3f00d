// kubectl has compiled types only for the built-in groups. A custom kind may have the name of one of these types.
import { hasType } from '../../api/schema.ts';
import { KINDS } from '../../api/scheme.ts';
import { goQuote } from '../text/go-quote.ts';
import { CliError } from './errors.ts';
import { apiVersionOf } from './object.ts';

interface Named {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

const GROUPS: ReadonlySet<string> = new Set(KINDS.map(({ group }) => group));

/** Only such kinds take a strategic merge patch. */
export function isBuiltIn({ group, kind }: Named): boolean {
  return GROUPS.has(group) && hasType(kind);
}

/** Throws the error of commands that decode objects into compiled types. */
export function requireBuiltIn(resource: Named): void {
  if (!isBuiltIn(resource))
    throw new CliError(notRegistered(apiVersionOf(resource.group, resource.version), resource.kind));
}

export function notRegistered(apiVersion: string, kind: string): string {
  return `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/scheme/scheme.go:28"`;
}
