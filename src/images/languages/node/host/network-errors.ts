// Failures of the simulated network with the codes and texts of Node.js.
import type { RpcFailure } from '../../../../sim/net/http.ts';
import { splitAddress } from '../../../../sim/net/netfilter.ts';
import type { SystemError } from '../protocol-net.ts';

const CONNECT: Readonly<Record<RpcFailure['reason'], readonly [code: string, errno: number]>> = {
  cancelled: ['ECONNRESET', -104],
  refused: ['ECONNREFUSED', -111],
  reset: ['ECONNRESET', -104],
  timeout: ['ETIMEDOUT', -110],
  unreachable: ['EHOSTUNREACH', -113],
};

/** Parts of the transport's texts. */
const HANDSHAKE: readonly (readonly [part: string, code: string, message: string])[] = [
  ['self-signed', 'DEPTH_ZERO_SELF_SIGNED_CERT', 'self-signed certificate'],
  ['local issuer', 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'unable to verify the first certificate'],
  ['not yet valid', 'CERT_NOT_YET_VALID', 'certificate is not yet valid'],
  ['has expired', 'CERT_HAS_EXPIRED', 'certificate has expired'],
  ['first record', 'EPROTO', 'write EPROTO SSL routines: wrong version number'],
  ['certificate required', 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', 'tlsv13 alert certificate required'],
];

/** `host`: the name that the server's certificate must have. */
export function systemErrorOf({ reason, definite, address, tls }: RpcFailure, host: string): SystemError {
  if (tls !== undefined) return handshakeError(tls, host);
  const [code, errno] = CONNECT[reason];
  if (definite) {
    const { ip, port } = splitAddress(address);
    return { message: `connect ${code} ${address}`, errno, code, syscall: 'connect', address: ip, port };
  }
  return code === 'ECONNRESET'
    ? { message: 'socket hang up', code }
    : { message: `read ${code}`, errno, code, syscall: 'read' };
}

function handshakeError(tls: string, host: string): SystemError {
  if (tls.includes('target host name')) {
    const message = `Hostname/IP does not match certificate's altnames: Host: ${host}. is not in the cert's altnames`;
    return { message, code: 'ERR_TLS_CERT_ALTNAME_INVALID' };
  }
  const [, code = 'ECONNRESET', message = tls] = HANDSHAKE.find(([part]) => tls.includes(part)) ?? [];
  return { message, code };
}

/** `isSilent`: no name server answered. */
export function lookupError(hostname: string, isSilent: boolean): SystemError {
  const [code, errno] = isSilent ? ['EAI_AGAIN', -3001] : ['ENOTFOUND', -3008];
  return { message: `getaddrinfo ${code} ${hostname}`, errno, code, syscall: 'getaddrinfo', hostname };
}

export function listenError(isInUse: boolean, address: string, port: number): SystemError {
  const [code, errno, text] = isInUse
    ? ['EADDRINUSE', -98, 'address already in use']
    : ['EADDRNOTAVAIL', -99, 'address not available'];
  return { message: `listen ${code}: ${text} ${address}:${port}`, code, errno, syscall: 'listen', address, port };
}
