import { bytesToText, byteText, textToBytes } from '../../../lib/byte-text.ts';
import { percentEncode } from '../../text/template/builtins.ts';
import { replaceEach, spend } from '../../text/template/limits.ts';
import { quote } from '../../text/template/quote.ts';
import { type Dict, fail, fn, type Functions, kindOf } from '../../text/template/value.ts';

export const PATH_FUNCTIONS: Functions = {
  base: fn(['string'], (path) => path.split('/').findLast((part) => part !== '') ?? (path === '' ? '.' : '/')),
  dir: fn(['string'], (path) => clean(path.slice(0, path.lastIndexOf('/') + 1))),
  ext: fn(['string'], (path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  clean: fn(['string'], clean),
  isAbs: fn(['string'], (path) => path.startsWith('/')),
  urlParse: fn(['string'], urlParse),
  urlJoin: fn(['dict'], urlJoin),
};

function clean(path: string): string {
  spend(path.length >> 2);
  const root = path.startsWith('/') ? '/' : '';
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && (root !== '' || (parts.length > 0 && parts.at(-1) !== '..'))) parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return root + parts.join('/') || '.';
}

const URL_PARTS = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is;

/** Models Go's url.Parse, which is stricter than a browser and also accepts relative references. */
function urlParse(url: string): Dict {
  const reject = (problem: string): never => fail(`unable to parse url: parse ${quote(url)}: ${problem}`);
  const unescape = (text: string): string => {
    const bytes = replaceEach(text, /%.{0,2}/g, (escape) =>
      /%[\da-f]{2}/i.test(escape)
        ? byteText(parseInt(escape.slice(1), 16))
        : reject(`invalid URL escape ${quote(escape)}`),
    );
    return bytesToText(textToBytes(bytes));
  };
  if (/[^ -~\x80-\uffff]/.test(url)) reject('net/url: invalid control character in URL');
  if (url.startsWith(':')) reject('missing protocol scheme');
  const [, scheme = '', user = '', host = '', path = '', query = '', fragment = ''] = URL_PARTS.exec(url) ?? [];
  const isOpaque = scheme !== '' && !path.startsWith('/');
  if (scheme === '' && /^[^/]*:/.test(path)) reject('first path segment in URL cannot contain colon');
  const port = /:[^:\]]*$/.exec(host)?.[0] ?? '';
  if (/[^:\d]/.test(port)) reject(`invalid port ${quote(port)} after host`);
  const invalid = /[ \\^`{|}]/.exec(host);
  if (invalid !== null) reject(`invalid character ${quote(invalid[0])} in host name`);
  return new Map([
    ['scheme', scheme.toLowerCase()],
    ['userinfo', escapeUser(user)],
    ['host', host],
    ['hostname', host.slice(0, host.length - port.length).replace(/^\[(.*)\]$/, '$1')],
    ['path', isOpaque ? '' : unescape(path)],
    ['opaque', isOpaque ? path : ''],
    ['query', query],
    ['fragment', unescape(fragment)],
  ]);
}

function escapeUser(user: string): string {
  return replaceEach(user, /[^\w.~$&+,;=%-]/gu, (char) => (char === ':' ? char : percentEncode(char))).replace(
    /:(.*)/,
    (_, password: string) => `:${password.replaceAll(':', '%3A')}`,
  );
}

function urlJoin(parts: Dict): string {
  const part = (key: string, before = '', after = ''): string => {
    const value = parts.get(key) ?? '';
    if (typeof value !== 'string')
      fail(`unable to parse ${key} key, must be of type string, but ${kindOf(value)} found`);
    return value === '' ? '' : before + value + after;
  };
  const user = escapeUser(part('userinfo'));
  const authority = (user && `${user}@`) + replaceEach(part('host'), /[^!-~]|[#%/?@\\^`{|}]/gu, percentEncode);
  let path = replaceEach(part('path'), /[^\w.~$&+,/:;=@-]/gu, percentEncode);
  if (part('host') !== '' && /^[^/]/.test(path)) path = `/${path}`;
  const hasSlashes = authority !== '' || (part('scheme') !== '' && path !== '');
  const location = part('opaque') || (hasSlashes ? '//' : '') + authority + path;
  const fragment = replaceEach(part('fragment'), /[^\w.~$&+,/:;=@?!()*-]/gu, percentEncode);
  return part('scheme', '', ':') + location + part('query', '?') + (fragment && `#${fragment}`);
}
