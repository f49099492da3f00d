// Annotations that the controller does not accept. Models internal/ingress/annotations.
import type { EndpointSlice, Ingress, Secret, Service } from '../../../api/types.gen.ts';
import { annotationsOf, backendProtocolOf, DEFAULTS, listOf, type Settings } from './settings.ts';

/** Annotations that can change nginx's whole configuration. The controller reads them in groups. */
const CRITICAL: Readonly<Record<string, string>> = {
  'auth-snippet': 'ExternalAuth',
  'configuration-snippet': 'ConfigurationSnippet',
  'modsecurity-snippet': 'ModSecurity',
  'server-snippet': 'ServerSnippet',
  'stream-snippet': 'StreamSnippet',
};

/** Why the controller ignores the whole Ingress. */
export function riskOf(ingress: Ingress, settings: Settings): string | undefined {
  if ({ ...DEFAULTS, ...settings }['annotations-risk-level'] === 'Critical') return undefined;
  const risky = Object.keys(annotationsOf(ingress)).find((name) => CRITICAL[name] !== undefined);
  return risky === undefined
    ? undefined
    : `annotation group ${CRITICAL[risky] ?? ''} contains risky annotation based on ingress configuration`;
}

/** Annotations that change the responses of the real controller, but not those of the model. */
const NOT_SIMULATED = new Set(
  `affinity-canary-behavior affinity-mode auth-always-set-cookie auth-cache-key auth-proxy-set-headers auth-request-redirect
  auth-signin-redirect-param auth-snippet connection-proxy-header disable-proxy-intercept-errors enable-modsecurity
  enable-owasp-core-rules fastcgi-index fastcgi-params-configmap limit-rate load-balance modsecurity-snippet proxy-cookie-domain
  proxy-cookie-path proxy-redirect-from proxy-ssl-secret proxy-ssl-verify relative-redirects server-snippet
  session-cookie-change-on-failure
  ssl-ciphers ssl-passthrough stream-snippet upstream-hash-by-subset use-port-in-redirects`.split(/\s+/),
);

/** Each has the form `name=value`. gRPC and FastCGI backends get ordinary HTTP requests. */
export function ignoredAnnotations(ingress: Ingress): readonly string[] {
  const annotations = annotationsOf(ingress);
  const isIgnored = ([name, value]: [string, string]): boolean =>
    name === 'backend-protocol'
      ? !backendProtocolOf(annotations).includes('HTTP')
      : NOT_SIMULATED.has(name) && !['false', 'off', '0'].includes(value);
  return Object.entries(annotations)
    .filter(isIgnored)
    .map(([name, value]) => `${name}=${value.split('\n')[0]}`);
}

/** Why nobody may use the locations of an Ingress. */
export interface Denial {
  readonly group: string;
  readonly reason: string;
}

export function denialOf(source: Source, ingress: Ingress): Denial | undefined {
  const { namespace = '' } = ingress.metadata;
  const {
    'auth-type': type,
    'auth-secret': passwords = '',
    'auth-secret-type': format,
    'auth-tls-secret': authority,
    'custom-headers': headers,
  } = annotationsOf(ingress);
  const deny = (group: string, reason: string): Denial => ({ group, reason });
  if (type !== undefined) {
    const key = passwords.includes('/') ? passwords : `${namespace}/${passwords}`;
    const secret = source.secret(key);
    if (secret === undefined)
      return deny(
        'BasicDigestAuth',
        `unexpected error reading secret ${key}: no object matching key "${key}" in local store`,
      );
    if (format !== 'auth-map' && secret.data?.['auth'] === undefined)
      return deny('BasicDigestAuth', `the secret ${key} does not contain a key with value auth`);
  }
  if (authority !== undefined) {
    const [owner = '', name, ...more] = authority.split('/');
    if (name === undefined || more.length > 0)
      return deny(
        'CertificateAuth',
        `location denied, reason: invalid format (namespace/name) found in '${authority}'`,
      );
    if (owner !== namespace)
      return deny('CertificateAuth', 'location denied, reason: cross namespace secrets are not supported');
    if (source.secret(authority)?.data?.['ca.crt'] === undefined)
      return deny('CertificateAuth', `error obtaining certificate: local SSL certificate ${authority} was not found`);
  }
  if (headers !== undefined) {
    const found = source.configMap(headers);
    const allowed = listOf(source.settings['global-allowed-response-headers']);
    const other = Object.keys(found ?? {}).find((name) => !allowed.includes(name));
    if (found === undefined)
      return deny('CustomHeaders', `location denied, reason: unable to find configMap "${headers}"`);
    if (other !== undefined)
      return deny(
        'CustomHeaders',
        `location denied, reason: header ${other} is not allowed, defined allowed headers inside global-allowed-response-headers [${allowed.join(' ')}]`,
      );
  }
  return undefined;
}

/** The cluster as the controller knows it. Keys are `namespace/name`. */
export interface Source {
  readonly ingresses: readonly Ingress[];
  /** The controller's ConfigMap. */
  readonly settings: Settings;
  configMap(key: string): Settings | undefined;
  secret(key: string): Secret | undefined;
  service(key: string): Service | undefined;
  slices(key: string): readonly EndpointSlice[];
  /** `line`: the place in controller.go. */
  warn(line: number, text: string): void;
}
