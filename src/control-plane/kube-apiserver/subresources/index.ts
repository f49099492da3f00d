import type { Kind } from '../../../api/kind.ts';
import type { RequestInfo } from '../request-info.ts';
import { admitAction } from '../admission/admission.ts';
import { handleGet } from '../handlers/read.ts';
import { handlePatch } from '../handlers/patch.ts';
import { handleUpdate } from '../handlers/update.ts';
import type { Handler } from '../server.ts';
import { handleBinding } from './binding.ts';
import { handleEviction } from './eviction.ts';
import { handleFinalize } from './finalize.ts';
import { handleLog, handleNodeProxy, handlePodStream } from './kubelet-proxy.ts';
import { handlePodProxy, handleServiceProxy } from './proxy.ts';
import { handleScaleGet, handleScalePatch, handleScaleUpdate } from './scale.ts';
import { handleToken } from './token.ts';

type Methods = Readonly<Record<string, Handler>>;

const OBJECT: Methods = { GET: handleGet, PUT: handleUpdate, PATCH: handlePatch };
const STREAM: Methods = { GET: connecting(handlePodStream), POST: connecting(handlePodStream) };

function connecting(handler: Handler): Handler {
  return async (server, ctx, resource) => {
    const { subresource, name } = ctx.info;
    await admitAction(server, ctx, { kind: resource.kind, subresource, name, dryRun: false });
    return handler(server, ctx, resource);
  };
}

function everyMethod(handler: Handler): Methods {
  const methods = ['DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT'];
  return Object.fromEntries(methods.map((method) => [method, connecting(handler)]));
}

/** Handlers by name, with the kind if the name is ambiguous. */
const HANDLERS: Readonly<Record<string, Methods>> = {
  approval: OBJECT,
  status: OBJECT,
  ephemeralcontainers: OBJECT,
  resize: OBJECT,
  scale: { GET: handleScaleGet, PUT: handleScaleUpdate, PATCH: handleScalePatch },
  binding: { POST: handleBinding },
  eviction: { POST: handleEviction },
  finalize: { PUT: handleFinalize },
  token: { POST: handleToken },
  log: { GET: handleLog },
  exec: STREAM,
  attach: STREAM,
  portforward: STREAM,
  'nodes/proxy': everyMethod(handleNodeProxy),
  'pods/proxy': everyMethod(handlePodProxy),
  'services/proxy': everyMethod(handleServiceProxy),
};

const STREAMING = new Set(['log', 'exec', 'attach', 'portforward', 'proxy']);

export function isStreaming(info: RequestInfo): boolean {
  return STREAMING.has(info.subresource);
}

/** Returns the handler, or the reason why there is none: unknown subresource or method. */
export function subresourceHandler(kind: Kind, name: string, method: string): Handler | 'unknown' | 'method' {
  const methods = HANDLERS[`${kind.plural}/${name}`] ?? HANDLERS[name];
  if (methods === undefined || !kind.subresources.some((subresource) => subresource.name === name)) return 'unknown';
  return methods[method] ?? 'method';
}
