import { textToBase64 } from '../../../lib/base64.ts';
import type { HttpResponse } from '../../../sim/net/http.ts';

/** Bytes above 0x7f that aren't UTF-8 are U+DC80 and up (lib/byte-text.ts). */
const SIGNATURES: readonly (readonly [type: string, start: RegExp])[] = [
  ['image/png', /^\udc89PNG/],
  ['image/jpeg', /^\udcff\udcd8\udcff/],
  ['image/gif', /^GIF8[79]a/],
  ['image/webp', /^RIFF.{1,4}WEBP/s],
  ['image/svg+xml', /^\s*<svg\s/],
  [
    'text/html',
    /^\s*<(?:!--|(?:!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p)[\s>])/i,
  ],
];

/** `text/html`, without parameters. Undefined: the response names no valid type. */
export const declaredType = ({ headers }: HttpResponse): string | undefined =>
  /^\s*([\w.+-]{1,64}\/[\w.+-]{1,96})\s*(?:;|$)/.exec(headers['content-type'] ?? '')?.[1]?.toLowerCase();

/** Models the MIME Sniffing Standard. */
export function sniffType(body: string): string {
  const start = body.slice(0, 1445);
  const isBinary = start.includes('\0');
  return (
    SIGNATURES.find(([, signature]) => signature.test(start))?.[0] ??
    (isBinary ? 'application/octet-stream' : 'text/plain')
  );
}

export const dataUri = (type: string, body: string): string => `data:${type};base64,${textToBase64(body)}`;
