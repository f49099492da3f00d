import { stringifyJson } from '../../../lib/json-int64.ts';
import type { KubeObject } from '../../../api/types.gen.ts';
import type { RequestContext } from '../context.ts';
import type { ServedResource, Server } from '../server.ts';
import type { Cell, Column } from '../../../api/table.ts';
import { objectText } from '../../../api/object-text.ts';
import { badRequest } from '../../../api/status.ts';
import { tableOf } from './index.ts';

/** A Table as JSON text. */
export function tableText(
  server: Server,
  ctx: RequestContext,
  resource: ServedResource,
  objects: readonly KubeObject[],
  metadata: object,
  withColumns = true,
  printer = tableOf(resource.kind),
): string {
  const include = ctx.query.get('includeObject') ?? '';
  if (!['', 'None', 'Metadata', 'Object'].includes(include)) {
    throw badRequest(`unrecognized includeObject value: ${JSON.stringify(include)}`);
  }
  const now = server.env.now();
  const ordered = printer.compare === undefined ? objects : [...objects].sort(printer.compare);
  const rows = ordered.map((object) => rowText(printer.cells(object, now, server.release), object, include));
  const columns = withColumns ? JSON.stringify(printer.columns.map(definitionOf)) : 'null';
  return `{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":${JSON.stringify(metadata)},"columnDefinitions":${columns},"rows":[${rows.join(',')}]}`;
}

function definitionOf(column: Column): object {
  return {
    name: column.name,
    type: column.type ?? 'string',
    format: column.format ?? '',
    description: column.description ?? '',
    priority: column.wide === true ? 1 : 0,
  };
}

function rowText(row: readonly Cell[], object: KubeObject, include: string): string {
  const cells = stringifyJson(row);
  if (include === 'None') return `{"cells":${cells}}`;
  return `{"cells":${cells},"object":${include === 'Object' ? objectText(object) : partialText(object)}}`;
}

export function partialText(object: KubeObject): string {
  return `{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","metadata":${stringifyJson(object.metadata)}}`;
}

export function partialListText(objects: readonly KubeObject[], metadata: object): string {
  const items = objects.map((object) => `{"metadata":${stringifyJson(object.metadata)}}`);
  return `{"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":${JSON.stringify(metadata)},"items":[${items.join(',')}]}`;
}
