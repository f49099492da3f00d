export interface Url {
  /** The scheme is https. */
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Reads a URL as curl does: the scheme may be missing. */
export function parseUrl(text: string): Url | undefined {
  const match = /^(?:(https?):\/\/)?(\[[^\]]+\]|[^/:?\s]+)(?::(\d{1,5}))?((?:[/?]\S*)?)$/i.exec(text);
  if (match === null) return undefined;
  const [, scheme, host = '', port, path = ''] = match;
  const secure = scheme?.toLowerCase() === 'https';
  return {
    secure,
    host,
    port: port === undefined ? (secure ? 443 : 80) : Number(port),
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

/** Decodes `%2F`. An invalid text stays as it is. */
export function unescapeUrl(text: string): string {
  if (!text.includes('%')) return text;
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The Host header: it has no port if the scheme has the same by default. */
export function hostHeader({ secure, host, port }: Url): string {
  return port === (secure ? 443 : 80) ? host : `${host}:${port}`;
}

/** The address that curl's option `--resolve HOST:PORT:ADDRESS` gives for a URL. */
export function resolvedBy(option: string | undefined, { host, port }: Url): string | undefined {
  const start = `${host}:${port}:`;
  return option?.startsWith(start) === true ? option.slice(start.length) : undefined;
}

export function formatUrl(url: Url): string {
  return `${url.secure ? 'https' : 'http'}://${hostHeader(url)}${url.path}`;
}

/** The address of a link in the answer of another one. */
export function followUrl(from: Url, link: string): Url | undefined {
  if (/^https?:/i.test(link)) return parseUrl(link);
  if (link.startsWith('//')) return parseUrl(`${from.secure ? 'https' : 'http'}:${link}`);
  const folder = from.path.replace(/[?#].*$/, '').replace(/[^/]*$/, '');
  return { ...from, path: link.startsWith('/') ? link : `${folder}${link}` };
}

/** The first value of a parameter in a query, without unescaping. */
export function queryValue(query: string, name: string): string | undefined {
  return query
    .split('&')
    .find((pair) => pair.startsWith(`${name}=`))
    ?.slice(name.length + 1);
}
