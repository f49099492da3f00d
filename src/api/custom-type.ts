// A custom kind has no code. Each API server makes its own `Kind` and rules from the CustomResourceDefinition that it reads in etcd.
import type { Decoded } from './decode.ts';
import type { Definition } from './definition.ts';
import type { Kind } from './kind.ts';
import type { Structure } from './managed-fields/structure.ts';
import type { Schema } from './structural/schema.ts';
import type { KubeObject, Scale } from './types.gen.ts';

/** One served version of a custom kind. */
export interface CustomType {
  readonly definition: Definition;
  readonly schema: Schema;
  /** The form of its objects for field owners. */
  readonly structure: Structure;
  readonly listKind: string;
  /** The `Warning` header of a deprecated version. */
  readonly deprecation: string | undefined;
  readonly scale: Scaler | undefined;
  /** Returns the kind and the version that a body names. Throws ApiError. */
  checkType(value: Readonly<Record<string, unknown>>): { readonly kind: string; readonly version: string };
  /** Throws LimitError if messages about the value could become too long. */
  checkPaths(value: unknown): void;
  /** Prunes a copy of the value. Throws DecodeError. */
  decode(value: Readonly<Record<string, unknown>>): Decoded;
}

/** Reads and writes the scale subresource. Throws ApiError. */
export interface Scaler {
  scaleOf(object: KubeObject, needsReplicas: boolean): Scale;
  /** The path of the replicas, if the object has none. */
  missingIn(object: KubeObject): string | undefined;
  withReplicas(object: KubeObject, replicas: number): KubeObject;
}

/** The keys are objects of one server, so no other server can reach an entry. */
const types = new WeakMap<object, CustomType>();

export function attachCustom(kind: Kind, type: CustomType): void {
  types.set(kind, type);
}

/** Undefined: the kind is built in. */
export function customOf(kind: { readonly type: string }): CustomType | undefined {
  return types.get(kind);
}
