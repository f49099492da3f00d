// The documents under /openapi, encoded and hashed once. They are large and seldom needed, so this module loads late.
import type { Server } from '../server.ts';
import type { Written } from './written.ts';
import { TEXTS } from 'virtual:kubernetes-texts';
import { customOf } from '../../../api/custom-type.ts';
import { customSchemas } from '../../../api/custom/openapi.ts';
import type { Kind } from '../../../api/kind.ts';
import { documentPath, openApiDocument } from '../../../api/openapi.ts';
import { bytesToText } from '../../../lib/byte-text.ts';
import { sortBy } from '../../../lib/order.ts';
import { openApiV2 } from './openapi-v2.ts';
import { swaggerBytes } from './openapi-v2-protobuf.ts';
import { write } from './written.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { kindsIn } from '../../../api/availability.ts';
import { REVIEW_KINDS } from '../../../api/kinds/reviews.ts';

/** By the last kind of a document, then its release and format. A custom kind belongs to one server, and a changed definition gives a new kind. */
const kept = new WeakMap<Kind, Map<string, { readonly kinds: readonly Kind[]; readonly written: Written }>>();

/** The built-in kinds, then the custom kinds in an order that all servers share. */
export function publishedKinds(server: Server): readonly Kind[] {
  const custom = server.registry.all.map(({ kind }) => kind).filter((kind) => customOf(kind) !== undefined);
  return [...kindsIn(server.release), ...REVIEW_KINDS, ...sortBy(custom, documentPath, ({ plural }) => plural)];
}

/** The document of a group and version, or undefined if it is not served. */
export function documentOf(release: KubernetesRelease, all: readonly Kind[], path: string): Written | undefined {
  const kinds = all.filter((kind) => documentPath(kind) === path);
  return once(release, kinds, 'v3', () =>
    write(openApiDocument(release, kinds, TEXTS, customSchemas(kinds, TEXTS, 'v3'))),
  );
}

/** All types as an OpenAPI v2 document. Protocol buffers come as byte text. */
export function swagger(release: KubernetesRelease, all: readonly Kind[], inProtobuf: boolean): Written | undefined {
  const json = once(release, all, 'v2', () => {
    const groups = pathsOf(all).map((path) => all.filter((kind) => documentPath(kind) === path));
    const documents = groups.map((kinds) => openApiDocument(release, kinds, TEXTS));
    return write(openApiV2(release.gitVersion, documents, customSchemas(all, TEXTS, 'v2')));
  });
  if (json === undefined || !inProtobuf) return json;
  return once(release, all, 'protobuf', () => ({
    text: bytesToText(swaggerBytes(JSON.parse(json.text) as Record<string, unknown>)),
    hash: json.hash,
  }));
}

/** The answer of `/openapi/v3`. */
export function indexOfDocuments(release: KubernetesRelease, all: readonly Kind[]): string {
  const linkOf = (path: string) => ({ serverRelativeURL: urlOf(path, documentOf(release, all, path)?.hash ?? '') });
  return JSON.stringify({ paths: Object.fromEntries(pathsOf(all).map((path) => [path, linkOf(path)])) });
}

export function urlOf(path: string, hash: string): string {
  return `/openapi/v3/${path}?hash=${hash}`;
}

function once(
  release: KubernetesRelease,
  kinds: readonly Kind[],
  format: string,
  make: () => Written,
): Written | undefined {
  const last = kinds.at(-1);
  if (last === undefined) return undefined;
  const key = `${release.version} ${format}`;
  const known = kept.get(last)?.get(key);
  if (known?.kinds.length === kinds.length && known.kinds.every((kind, i) => kind === kinds[i])) return known.written;
  const written = make();
  kept.set(last, new Map(kept.get(last)).set(key, { kinds, written }));
  return written;
}

function pathsOf(kinds: readonly Kind[]): string[] {
  return [...new Set(kinds.map(documentPath))].sort();
}
