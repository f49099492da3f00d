// The requests of a comparison with a real kube-apiserver, and the parts of the responses that must agree.
import type { Parsed } from '../../control-plane/kube-apiserver/harness.testing.ts';
import { deepEqual } from '../../lib/json.ts';
import type { Random } from '../../sim/env.ts';
import { shuffled } from '../../sim/random.ts';

export interface Step {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  /** An array is a repeated header. The content type defaults to JSON, and to a merge patch for PATCH. */
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  /** Defaults to a member of `system:masters`. */
  readonly user?: { readonly name: string; readonly groups: readonly string[] };
  /** A setup step stores something and isn't counted. Every other step must be a read or a dry run, so it can be repeated. */
  readonly setup?: true;
  /** Dotted paths of response fields to compare when the request succeeds, such as `status.allowed`. */
  readonly fields?: readonly string[];
}

/** Returns one scenario: some setup, then requests. `id` is unique, for the names of its namespaces and users. */
export type ScenarioGenerator = (random: Random, id: string) => Step[];

export interface Response {
  readonly code: number;
  readonly body: Parsed;
  /** The Warning headers, joined with commas. */
  readonly warning: string;
}

export interface Verdict {
  readonly code: number;
  readonly message?: string;
  /** The fields that a validation error names. */
  readonly causes?: readonly string[];
  readonly warnings?: readonly string[];
  readonly values?: readonly unknown[];
}

/** A line of a sample. */
export interface RecordedStep extends Step {
  readonly verdict?: Verdict;
}

export const ADMINISTRATOR = { name: 'administrator', groups: ['system:masters'] };

export const pick = <T>(random: Random, choices: readonly T[]): T => choices[random.below(choices.length)] as T;

/** Between one and `max` different choices. */
export const some = <T>(random: Random, choices: readonly T[], max: number): T[] =>
  shuffled(choices, random).slice(0, 1 + random.below(max));

export function create(collection: string, name: string, fields: object = {}): Step {
  return { setup: true, method: 'POST', path: collection, body: { metadata: { name }, ...fields } };
}

export function headersOf({ method, headers }: Step): NonNullable<Step['headers']> {
  return { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json', ...headers };
}

export function verdictOf({ fields }: Step, { code, body, warning }: Response): Verdict {
  const warnings = [...warning.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g)]
    .map(([, text = '']) => text)
    .filter((text) => !text.includes('Kubarium does not simulate'));
  if (code < 300) {
    const values = fields?.map((path) => path.split('.').reduce((value, key) => value?.[key], body) ?? null);
    return { code, warnings, ...(values && { values }) };
  }
  const causes: string[] = body?.details?.causes?.map((cause: Parsed) => cause.field ?? '') ?? [];
  return { code, message: body?.message ?? '', causes: [...new Set(causes)].sort(), warnings };
}

/** Compares only the keys that `expected` has, so a sample can leave out a message that differs between versions. */
export function agrees(expected: Verdict, actual: Verdict): boolean {
  return Object.entries(expected).every(([key, value]) => deepEqual(value, actual[key as keyof Verdict]));
}
