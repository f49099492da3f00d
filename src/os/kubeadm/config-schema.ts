// The fields of kubeadm's configuration files, and a decoder with the errors of Go's.
import { DEFAULT_TIMEOUTS } from '../../kubeadm/configuration.ts';
import { parseDuration } from '../../lib/duration.ts';
import { isObject } from '../../lib/json.ts';
import { KubeadmError, notSimulated } from './call.ts';

/** `args` is a list in v1beta4 and a map in v1beta3. `refused` marks a real field that isn't simulated. */
type Schema =
  'string' | 'int32' | 'bool' | 'duration' | 'args' | 'refused' | [Schema] | { readonly [field: string]: Schema };

const fields = (type: Schema, names: string) => Object.fromEntries(names.split(' ').map((name) => [name, type]));
const strings = (names: string) => fields('string', names);

const IMAGE = strings('imageRepository imageTag');
const ENDPOINT = { advertiseAddress: 'string', bindPort: 'int32' } satisfies Schema;
const PROCESS = { extraArgs: 'args', extraEnvs: 'refused' } satisfies Schema;
const COMPONENT = {
  ...PROCESS,
  extraVolumes: [{ ...strings('name hostPath mountPath pathType'), readOnly: 'bool' }],
} satisfies Schema;
const MACHINE = {
  dryRun: 'bool',
  nodeRegistration: {
    ...strings('name criSocket imagePullPolicy'),
    taints: [strings('key value effect')],
    kubeletExtraArgs: 'args',
    ignorePreflightErrors: ['string'],
    imagePullSerial: 'bool',
  },
  patches: 'refused',
  skipPhases: ['string'],
  timeouts: fields('duration', Object.keys(DEFAULT_TIMEOUTS).join(' ')),
} satisfies Schema;

export const SCHEMAS = {
  ClusterConfiguration: {
    ...strings(
      'certificatesDir clusterName controlPlaneEndpoint encryptionAlgorithm imageRepository kubernetesVersion',
    ),
    ...fields('duration', 'caCertificateValidityPeriod certificateValidityPeriod'),
    ...fields(COMPONENT, 'controllerManager scheduler'),
    apiServer: { ...COMPONENT, certSANs: ['string'], timeoutForControlPlane: 'duration' },
    dns: { ...IMAGE, disabled: 'bool' },
    etcd: {
      local: { ...IMAGE, ...PROCESS, dataDir: 'string', ...fields(['string'], 'serverCertSANs peerCertSANs') },
      external: { endpoints: ['string'], ...strings('caFile certFile keyFile') },
    },
    featureGates: 'refused',
    networking: strings('dnsDomain podSubnet serviceSubnet'),
    proxy: { disabled: 'bool' },
  },
  InitConfiguration: {
    ...MACHINE,
    bootstrapTokens: [
      { ...strings('token description'), ...fields(['string'], 'usages groups'), ttl: 'duration', expires: 'refused' },
    ],
    certificateKey: 'string',
    localAPIEndpoint: ENDPOINT,
  },
  JoinConfiguration: {
    ...MACHINE,
    caCertPath: 'string',
    controlPlane: { localAPIEndpoint: ENDPOINT, certificateKey: 'string' },
    discovery: {
      bootstrapToken: {
        ...strings('token apiServerEndpoint'),
        caCertHashes: ['string'],
        unsafeSkipCAVerification: 'bool',
      },
      file: strings('kubeConfigPath'),
      timeout: 'duration',
      tlsBootstrapToken: 'string',
    },
  },
} satisfies Schema;

/** Returns the document in v1beta4's form, without its empty and unknown fields. Throws at a value of the wrong type. */
export function decode(
  kind: keyof typeof SCHEMAS,
  version: string,
  document: object,
): { value: unknown; unknown: readonly string[] } {
  const unknown: string[] = [];
  function read(value: unknown, schema: Schema, path: string): unknown {
    const actual = Array.isArray(value)
      ? 'array'
      : (typeof value).replace('boolean', 'bool').replace('bigint', 'number');
    const mismatch = (type: string) =>
      new KubeadmError(`json: cannot unmarshal ${actual} into Go struct field ${kind}${path} of type ${type}`);
    if (schema === 'refused') throw notSimulated(`the field ${path.slice(1)}`);
    if (schema === 'args' && version === 'v1beta3') {
      if (!isObject(value)) throw mismatch('map[string]string');
      return Object.entries(value).map(([name, text]) => ({ name, value: read(text ?? '', 'string', path) }));
    }
    if (schema === 'args') {
      if (!Array.isArray(value)) throw mismatch('[]v1beta4.Arg');
      return value.map((arg) => ({ name: '', value: '', ...(read(arg ?? {}, strings('name value'), path) as object) }));
    }
    if (typeof schema === 'string') {
      const type = schema === 'duration' ? 'string' : schema;
      if (type === 'int32' ? !Number.isInteger(value) : actual !== type) throw mismatch(type);
      if (schema === 'duration') parseDuration(String(value));
      return value;
    }
    if (Array.isArray(schema)) {
      if (!Array.isArray(value)) throw mismatch(schema[0] === 'string' ? '[]string' : '[]struct');
      return value.map((item) => read(item ?? '', schema[0], path));
    }
    if (!isObject(value)) throw mismatch('struct');
    const entries = Object.entries(value).flatMap(([name, member]) => {
      const type = Object.hasOwn(schema, name) ? schema[name] : undefined;
      if (type === undefined) unknown.push(`${path}.${name}`.slice(1));
      return type === undefined || member === null || member === ''
        ? []
        : [[name, read(member, type, `${path}.${name}`)]];
    });
    return Object.fromEntries(entries);
  }
  return { value: read(document, SCHEMAS[kind], ''), unknown };
}
