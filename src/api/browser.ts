// The laptop's browser: what a user can do with it. `sim/browser-notes.ts` has what it reports.
import { isObject } from '../lib/json.ts';

const ENCTYPES = ['multipart/form-data', 'text/plain'] as const;
export type Enctype = (typeof ENCTYPES)[number];

/** Each of these is one input of the run. Recordings store them, so their fields can't change. */
export type BrowserInput =
  /** An address as typed. Without a scheme, it means http. */
  | { readonly do: 'open'; readonly url: string }
  /** A link as the page wrote it. The browser resolves it. */
  | { readonly do: 'follow'; readonly href: string }
  | {
      readonly do: 'submit';
      /** As the form wrote it. */
      readonly action: string;
      readonly method: 'GET' | 'POST';
      readonly fields: readonly (readonly [name: string, value: string])[];
      /** Without it, the fields are URL-encoded. */
      readonly enctype?: Enctype;
    }
  | { readonly do: 'back' | 'reload' }
  /** Every second. */
  | { readonly do: 'repeat'; readonly on: boolean }
  | { readonly do: 'login'; readonly user: string; readonly password: string }
  /** Continues despite the certificate that the browser has just rejected. */
  | { readonly do: 'trust' };

/** Recordings are untrusted. Returns undefined for anything that isn't an input. */
export function parseBrowserInput(value: unknown): BrowserInput | undefined {
  if (!isObject(value)) return undefined;
  const { url, href, on, user, password } = value;
  switch (value['do']) {
    case 'open':
      return typeof url === 'string' ? { do: 'open', url } : undefined;
    case 'follow':
      return typeof href === 'string' ? { do: 'follow', href } : undefined;
    case 'submit':
      return parseSubmission(value);
    case 'back':
    case 'reload':
    case 'trust':
      return { do: value['do'] };
    case 'repeat':
      return typeof on === 'boolean' ? { do: 'repeat', on } : undefined;
    case 'login':
      return typeof user === 'string' && typeof password === 'string' ? { do: 'login', user, password } : undefined;
    default:
      return undefined;
  }
}

export function parseSubmission(
  value: Readonly<Record<string, unknown>>,
): Extract<BrowserInput, { do: 'submit' }> | undefined {
  const { action, method, fields } = value;
  if (typeof action !== 'string' || (method !== 'GET' && method !== 'POST')) return undefined;
  if (!Array.isArray(fields) || !fields.every(isField)) return undefined;
  const enctype = ENCTYPES.find((known) => known === value['enctype']);
  return { do: 'submit', action, method, fields, ...(enctype && { enctype }) };
}

const isField = (field: unknown): field is [string, string] =>
  Array.isArray(field) && field.length === 2 && field.every((part) => typeof part === 'string');
