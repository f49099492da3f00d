// Models the HTML Standard's form submission, always in UTF-8.
import type { Enctype } from '../../../api/browser.ts';
import type { Env } from '../../../sim/env.ts';
import { percentEncode } from './address.ts';

type Fields = readonly (readonly [name: string, value: string])[];

export interface FormBody {
  /** The Content-Type header. */
  readonly type: string;
  readonly body: string;
}

const withCrlf = (text: string): string => text.replace(/\r\n?|\n/g, '\r\n');

export function urlEncode(fields: Fields): string {
  const encode = (text: string): string =>
    withCrlf(text)
      .replace(/[^\w*. -]+/g, percentEncode)
      .replaceAll(' ', '+');
  return fields.map(([name, value]) => `${encode(name)}=${encode(value)}`).join('&');
}

export function formBody(fields: Fields, enctype: Enctype | undefined, { random }: Env): FormBody {
  if (enctype === undefined) return { type: 'application/x-www-form-urlencoded', body: urlEncode(fields) };
  if (enctype === 'text/plain')
    return { type: enctype, body: fields.map(([name, value]) => `${withCrlf(name)}=${withCrlf(value)}\r\n`).join('') };
  const boundary = `----WebKitFormBoundary${random.hex(16)}`;
  const parts = fields.map(([name, value]) => {
    const escaped = withCrlf(name).replace(/["\r\n]/g, percentEncode);
    return `--${boundary}\r\nContent-Disposition: form-data; name="${escaped}"\r\n\r\n${withCrlf(value)}\r\n`;
  });
  return { type: `${enctype}; boundary=${boundary}`, body: `${parts.join('')}--${boundary}--\r\n` };
}
