export interface HttpReply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** nginx's own code for this error, which `error_page` names instead of the status. */
  readonly code?: number;
}

/** nginx's names of status codes, which differ from the standard's. */
const TITLES: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  410: 'Gone',
  413: 'Request Entity Too Large',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** nginx's own codes. The client gets 400 and this explanation. */
const EXPLANATIONS: Readonly<Record<number, string>> = {
  495: 'The SSL certificate error',
  496: 'No required SSL certificate was sent',
  497: 'The plain HTTP request was sent to HTTPS port',
};

/** `server`: nginx's name, with or without its version. */
export function errorPage(code: number, server: string, more: HttpReply['headers'] = {}): HttpReply {
  const explanation = EXPLANATIONS[code];
  const status = explanation === undefined ? code : 400;
  const heading = `${status} ${TITLES[status] ?? ''}`.trimEnd();
  const [title, line] =
    explanation === undefined ? [heading, ''] : [`${status} ${explanation}`, `<center>${explanation}</center>\r\n`];
  const body = `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${heading}</h1></center>\r\n${line}<hr><center>${server}</center>\r\n</body>\r\n</html>\r\n`;
  const headers = {
    'content-type': 'text/html',
    'content-length': String(body.length),
    connection: explanation === undefined ? 'keep-alive' : 'close',
  };
  return { status, headers: { ...headers, ...more }, body, code };
}

/** The error log's text when `proxy_pass https://…` reaches a server without TLS. */
export const UPSTREAM_WITHOUT_TLS =
  'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream';
