import { ClusterDefaults } from '../../api/ports.ts';
import { DEFAULT_TIMEOUT, isAnswered, mistakeIn, onlyConnects, parseVisitUrl, type Visit } from '../../api/visitors.ts';
import { parseCertificate } from '../../lib/x509/issued-certificate.ts';
import { hostHeader, resolvedBy, type Url } from '../../lib/url.ts';
import { MILLISECOND, type Env, type Micros } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { NO_TLS, schemeOf, RpcFailure } from '../../sim/net/http.ts';
import { lookUpName, parseResolvConf } from '../../sim/net/resolver.ts';
import type { SetRoute } from './routes.ts';

export interface VisitResult {
  readonly status?: number;
  readonly connected?: true;
  readonly body?: string;
  readonly error?: string;
  readonly took: Micros;
  /** The failed attempts before the last one. */
  readonly retries?: { readonly count: number; readonly took: Micros };
  /** Common name of the server's certificate. */
  readonly certificate?: string;
}

/** Opens an address. Each attempt has a new connection. */
export async function open(env: Env, visit: Visit, setRoute: SetRoute): Promise<VisitResult> {
  const target = parseVisitUrl(visit.url);
  const mistake = mistakeIn(visit);
  if (target === undefined || mistake !== undefined) return { error: mistake ?? '', took: 0 };
  let result = await attempt(env, visit, target, setRoute);
  for (let count = 1; count <= (visit.retries ?? 0) && !isAnswered(result); count++) {
    const next = await attempt(env, visit, target, setRoute);
    result = { ...next, took: result.took + next.took, retries: { count, took: result.took } };
  }
  return result;
}

async function attempt(env: Env, visit: Visit, target: Url, setRoute: SetRoute): Promise<VisitResult> {
  const started = env.uptime();
  const took = (): Micros => env.uptime() - started;
  // Only promises of `env` keep the visit's cause, so an address needs no `await`.
  const known = resolvedBy(visit.resolve, target) ?? (isAddress(target.host) ? target.host : undefined);
  const ip = known ?? (await lookUp(env, target.host, visit.via, setRoute));
  if (ip === undefined) return { error: `Could not resolve host: ${target.host}`, took: took() };
  setRoute(ip, visit.via);
  const tls = target.secure ? { serverName: target.host } : {};
  const timeout = (visit.timeout ?? DEFAULT_TIMEOUT) * MILLISECOND;
  if (onlyConnects(visit.url)) {
    const failure = await connectOnce(env, `${ip}:${target.port}`, timeout);
    return { ...(failure ? { error: curlText(failure, target, took()) } : { connected: true }), took: took() };
  }
  const options = { protocol: 'pod', scheme: schemeOf(target), connectTimeout: timeout, timeout, ...tls } as const;
  const client = createHttpClient(env, `${ip}:${target.port}`, options);
  try {
    const headers = { host: hostHeader(target), 'user-agent': 'curl/8.14.1', accept: '*/*' };
    const { status, body } = await client.request({ method: 'GET', path: target.path, headers });
    return { status, body, took: took(), ...holderOf(target.secure ? client.certificate : undefined) };
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    return { error: curlText(error, target, took()), took: took() };
  } finally {
    client.close();
  }
}

function connectOnce(env: Env, address: string, connectTimeout: Micros): Promise<RpcFailure | undefined> {
  const result = env.deferred<RpcFailure | undefined>();
  const connection = env.connect(
    address,
    {
      open() {
        connection.close();
        result.resolve(undefined);
      },
      close: (reason) => result.resolve(new RpcFailure(reason === 'closed' ? 'reset' : reason, true, address)),
    },
    { protocol: 'pod', connectTimeout },
  );
  return result.promise;
}

/** The visitor accepts every certificate, as `curl --insecure` does, and reports its holder. */
function holderOf(certificate: string | undefined): { readonly certificate?: string } {
  return certificate === undefined ? {} : { certificate: parseCertificate(certificate).subject.commonName };
}

const isAddress = (host: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(host);

const CLUSTER_DNS = parseResolvConf(
  `nameserver ${ClusterDefaults.dnsServiceIp}\nsearch ${ClusterDefaults.dnsDomain}\noptions ndots:3`,
);

async function lookUp(
  env: Env,
  host: string,
  via: string | undefined,
  setRoute: SetRoute,
): Promise<string | undefined> {
  if (via !== undefined) setRoute(ClusterDefaults.dnsServiceIp, via);
  const found = await (via === undefined
    ? lookUpName(env, parseResolvConf(env.disk.read('/etc/resolv.conf') ?? ''), host)
    : lookUpName(env, CLUSTER_DNS, host, ['A']));
  return found.kind === 'found' ? found.records.find(({ type }) => type === 'A')?.data : undefined;
}

/** The error in curl's words. */
function curlText(failure: RpcFailure, target: Url, took: Micros): string {
  const ms = Math.round(took / 1000);
  switch (failure.reason) {
    case 'refused':
    case 'unreachable':
      return `Failed to connect to ${target.host} port ${target.port} after ${ms} ms: Could not connect to server`;
    case 'timeout':
      return failure.definite
        ? `Connection timed out after ${ms} milliseconds`
        : `Operation timed out after ${ms} milliseconds with 0 bytes received`;
    case 'reset':
      if (failure.tls === NO_TLS) return 'TLS connect error: error:0A00010B:SSL routines::wrong version number';
      return 'Recv failure: Connection reset by peer';
    case 'cancelled':
      return 'Operation was aborted';
  }
}
