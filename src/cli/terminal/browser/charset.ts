// Models the HTML Standard's encoding sniffing, except that text without a declaration is read as UTF-8.
import { textToBytes } from '../../../lib/byte-text.ts';
import type { HttpResponse } from '../../../sim/net/http.ts';

export interface Decoded {
  readonly text: string;
  /** The text has characters outside ASCII, and a real browser would have to guess their encoding. */
  readonly lacksCharset?: true;
}

/** As lib/byte-text.ts keeps them. */
const BYTE_ORDER_MARKS = { '\ufeff': 'utf-8', '\udcff\udcfe': 'utf-16le', '\udcfe\udcff': 'utf-16be' };
/** Node lacks these, and a run must be the same there. */
const BROWSERS_ONLY = ['iso-8859-16', 'x-user-defined'];
/** The standard promises 1,024 bytes, but browsers also find a later declaration in the head. */
const MAX_SCANNED = 16_384;
const CHARSET = /charset\s*=\s*["']?([\w:.-]+)/i;

export function decodeBody({ headers, body }: HttpResponse, type: string): Decoded {
  const marked = Object.entries(BYTE_ORDER_MARKS).find(([mark]) => body.startsWith(mark))?.[1];
  const declared = marked ?? encodingOf(CHARSET.exec(headers['content-type'] ?? '')?.[1]) ?? ownEncoding(body, type);
  const decoder = new TextDecoder(declared ?? 'utf-8');
  // Streaming avoids a shortcut in some versions of Node, which reads Windows-1252 as Latin-1.
  const text = decoder.decode(textToBytes(body), { stream: true }) + decoder.decode();
  const defaultsToUtf8 = /[/+](?:json|xml)$/.test(type);
  const isAmbiguous = declared === undefined && !defaultsToUtf8 && /[^\0-\x7f]/.test(body);
  return isAmbiguous ? { text, lacksCharset: true } : { text };
}

/** The declaration inside a document. Since it was readable as ASCII, UTF-16 can't be true. */
function ownEncoding(body: string, type: string): string | undefined {
  const encoding = encodingOf(ownLabel(body.slice(0, MAX_SCANNED), type));
  return encoding?.startsWith('utf-16') ? 'utf-8' : encoding;
}

function ownLabel(start: string, type: string): string | undefined {
  if (type === 'text/css') return /^@charset "([\w:.-]+)";/.exec(start)?.[1];
  if (type.endsWith('xml')) return /^<\?xml[^>]*encoding=["']([\w:.-]+)/.exec(start)?.[1];
  if (type !== 'text/html') return undefined;
  const tags = start.replace(/<!--.*?(?:-->|$)/gs, '').match(/<meta\s[^<>]*/gi) ?? [];
  const declares = (tag: string): boolean => /http-equiv/i.test(tag) || !/\scontent\s*=/i.test(tag);
  return tags.flatMap((tag) => (declares(tag) && CHARSET.exec(tag)?.[1]) || [])[0];
}

function encodingOf(label: string | undefined): string | undefined {
  if (label === undefined || BROWSERS_ONLY.includes(label.toLowerCase())) return undefined;
  try {
    return new TextDecoder(label).encoding;
  } catch {
    // Browsers ignore a label that they don't know.
    return undefined;
  }
}
