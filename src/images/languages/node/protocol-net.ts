// The calls and events of HTTP servers and clients. Bodies have the encoding `bytes`.

/** Names are in lower case. */
export type WireHeaders = Readonly<Record<string, string>>;

/** Certificates and keys are PEM texts. */
export type TlsSettings = {
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly ca?: string | undefined;
  readonly servername?: string | undefined;
  /** This side checks the certificate of the other side. */
  readonly verifies: boolean;
};

/** The message and the fields of one of Node's system errors. */
export type SystemError = {
  readonly message: string;
  readonly code: string;
  readonly errno?: number;
  readonly syscall?: string;
  readonly hostname?: string;
  readonly address?: string;
  readonly port?: number;
};

export type ServerRequest = {
  readonly type: 'request';
  readonly exchange: number;
  readonly method: string;
  readonly path: string;
  readonly headers: WireHeaders;
  readonly body: string;
  /** `ip:port` of the client and of the server. */
  readonly remote: string;
  readonly local: string;
};

export type ServerEvent =
  | ServerRequest
  | { readonly type: 'listening' }
  | { readonly type: 'error'; readonly error: SystemError }
  /** The connection of an open exchange has ended. */
  | { readonly type: 'aborted'; readonly exchange: number }
  | { readonly type: 'closed' };

export interface HttpServerCalls {
  checkKeyPair(cert: string, key: string): void;
  /** An empty host means every address. Port 0 asks for a free port. */
  httpListen(
    handle: number,
    host: string,
    port: number,
    tls: TlsSettings | null,
  ): { readonly address: string; readonly port: number };
  /** Refuses new connections. The event `closed` follows the last answer. */
  httpClose(handle: number): void;
  httpCloseConnections(handle: number, which: 'all' | 'idle'): void;
  httpRespond(exchange: number, status: number, headers: WireHeaders, body: string): void;
  httpStart(exchange: number, status: number, headers: WireHeaders): void;
  httpWrite(exchange: number, data: string): void;
  httpEnd(exchange: number): void;
  /** Closes the exchange's connection. */
  httpDestroy(exchange: number): void;
}

export interface OutgoingRequest {
  readonly host: string;
  readonly port: number;
  readonly method: string;
  readonly path: string;
  readonly headers: WireHeaders;
  readonly body: string;
  readonly tls: TlsSettings | null;
  readonly connectTimeoutSeconds: number;
}

export type ResponseEvent =
  | { readonly type: 'head'; readonly status: number; readonly headers: WireHeaders; readonly remote: string }
  | { readonly type: 'data'; readonly text: string }
  | { readonly type: 'end' }
  | { readonly type: 'error'; readonly error: SystemError };

export interface HttpClientCalls {
  httpRequest(handle: number, request: OutgoingRequest): void;
  httpAbort(handle: number): void;
}
