// What the phases of `kubeadm join` work from: its flags or file, and the configuration stored in the cluster.
import { Ports } from '../../api/ports.ts';
import { connectionIn, type Connection } from '../../client/kube-config.ts';
import { ADMIN_CONFIG, aggregate, KUBERNETES, KubeadmError, logWarning, notSimulated, wrap } from './call.ts';
import type { Call, Run } from './call.ts';
import { fetchClusterConfiguration, fetchKubeletConfig } from './cluster-config.ts';
import { nodeOf, readConfigFile, type ConfigFile } from './config-file.ts';
import { validateCertificateKey } from './config-validation.ts';
import { discover, withClient, type Discovery } from './discovery.ts';

type JoinConfiguration = NonNullable<ConfigFile['JoinConfiguration']>;

export interface Join extends Omit<Run, 'cluster'> {
  readonly isControlPlane: boolean;
  readonly certificateKey: string | undefined;
  readonly caCertPath: string;
  readonly discovery: Discovery;
  readonly skipPhases: readonly string[] | undefined;
  /** Contacts the cluster on the first call. */
  fetchCluster(): Promise<JoinRun>;
}

export interface JoinRun extends Join, Run {
  readonly bootstrap: Connection;
  readonly kubeletConfig: string;
}

/** Phases without discovery flags reach the cluster through admin.conf. */
export async function prepareJoin(call: Call, hasDiscoveryFlags: boolean): Promise<Join> {
  const { task, flags, args } = call;
  if (args.length > 1) throw new KubeadmError(`accepts at most 1 arg(s), received ${args.length}`);
  const hasAdmin = task.fs.isFile(ADMIN_CONFIG);
  if (!hasDiscoveryFlags && !hasAdmin)
    throw new KubeadmError(
      `File ${ADMIN_CONFIG} does not exists. Please use 'kubeadm join phase control-plane-prepare' subcommands to generate it.`,
    );
  const config =
    flags.get('config') === undefined
      ? await fromFlags(call, hasDiscoveryFlags ? flags.get('discovery-file') : ADMIN_CONFIG)
      : (await readConfigFile(call)).JoinConfiguration;
  if (config === undefined) throw new KubeadmError('no JoinConfiguration found in the supplied config');
  if (config.dryRun === true) throw notSimulated('a dry run of join');
  const { controlPlane, caCertPath = `${KUBERNETES}/pki/ca.crt`, skipPhases } = config;
  const discovery = { tlsBootstrapToken: config.discovery?.bootstrapToken?.token ?? '', ...config.discovery };
  const errors = discoveryErrors(call, discovery);
  if (errors.length > 0) throw new KubeadmError(aggregate(errors));
  const timeouts = { ...(discovery.timeout !== undefined && { discovery: discovery.timeout }), ...config.timeouts };
  const node = nodeOf(call, { ...config, timeouts, localAPIEndpoint: controlPlane?.localAPIEndpoint });
  const certificateKey = controlPlane?.certificateKey || undefined;
  if (certificateKey !== undefined) validateCertificateKey(certificateKey, 'controlPlane.certificateKey');
  let fetched: Promise<JoinRun> | undefined;
  const join: Join = {
    ...call,
    node,
    isControlPlane: controlPlane !== undefined,
    certificateKey,
    caCertPath,
    discovery,
    skipPhases,
    fetchCluster: () => (fetched ??= fetchCluster(join, hasAdmin && flags.bool('control-plane', false))),
  };
  return join;
}

async function fromFlags(call: Call, kubeConfigPath: string | undefined): Promise<JoinConfiguration> {
  const {
    flags,
    args: [apiServerEndpoint],
  } = call;
  const isControlPlane = flags.bool('control-plane', false);
  const certificateKey = flags.get('certificate-key') ?? '';
  const hasOwnEndpoint =
    flags.get('apiserver-advertise-address') || flags.int('apiserver-bind-port', Ports.apiserver) !== Ports.apiserver;
  if (!isControlPlane && (certificateKey || hasOwnEndpoint))
    await logWarning(
      call,
      'join.go:402',
      '[preflight] WARNING: --control-plane is also required when passing control-plane related flags such as [certificate-key, apiserver-advertise-address, apiserver-bind-port]',
    );
  const bootstrapToken = {
    token: flags.get('discovery-token') ?? flags.get('token') ?? '',
    caCertHashes: flags.list('discovery-token-ca-cert-hash'),
    unsafeSkipCAVerification: flags.bool('discovery-token-unsafe-skip-ca-verification', false),
  };
  return {
    ...(isControlPlane && { controlPlane: { certificateKey } }),
    discovery: {
      ...(apiServerEndpoint !== undefined && { bootstrapToken: { ...bootstrapToken, apiServerEndpoint } }),
      ...(kubeConfigPath !== undefined && { file: { kubeConfigPath } }),
      tlsBootstrapToken: flags.get('tls-bootstrap-token') ?? flags.get('token') ?? bootstrapToken.token,
    },
  };
}

/** Models ValidateDiscovery. */
function discoveryErrors(
  { task }: Call,
  { bootstrapToken, file, tlsBootstrapToken = '' }: Discovery,
): readonly string[] {
  const errors: string[] = [];
  const invalid = (field: string, value: string, detail: string): void =>
    void errors.push(`discovery${field}: Invalid value: ${JSON.stringify(value)}: ${detail}`);
  const checkToken = (field: string, token = ''): void => {
    if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token)) invalid(field, token, 'the bootstrap token is invalid');
  };
  if (!bootstrapToken && !file) invalid('', '', 'bootstrapToken or file must be set');
  if (bootstrapToken && file) invalid('', '', 'bootstrapToken and file cannot both be set');
  if (bootstrapToken) {
    const { apiServerEndpoint: endpoint = '', caCertHashes = [], unsafeSkipCAVerification } = bootstrapToken;
    if (caCertHashes.length === 0 && unsafeSkipCAVerification !== true)
      invalid(
        '.bootstrapToken.caCertHashes',
        '',
        'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
      );
    checkToken('.bootstrapToken.token', bootstrapToken.token);
    const colons = endpoint.split(':').length - 1;
    if (colons !== 1)
      invalid(
        '.bootstrapToken.apiServerEndpoint',
        endpoint,
        `address ${endpoint}: ${colons === 0 ? 'missing port' : 'too many colons'} in address`,
      );
  }
  const path = file?.kubeConfigPath ?? '';
  if (path.startsWith('https://')) throw notSimulated('downloading the discovery file');
  if (file && !task.fs.isFile(task.path(path)))
    invalid('.file.kubeConfigPath', path, 'not a valid HTTPS URL or a file on disk');
  if (bootstrapToken || (file && tlsBootstrapToken !== '')) checkToken('.tlsBootstrapToken', tlsBootstrapToken);
  return errors;
}

async function fetchCluster(join: Join, usesAdmin: boolean): Promise<JoinRun> {
  const bootstrap = usesAdmin ? connectionIn(join.task.env.disk, ADMIN_CONFIG) : await discover(join, join.discovery);
  return wrap('unable to fetch the kubeadm-config ConfigMap', () =>
    withClient(join, bootstrap, async (client) => {
      const cluster = await fetchClusterConfiguration(join, client, bootstrap.server, 'preflight');
      return { ...join, bootstrap, cluster, kubeletConfig: await fetchKubeletConfig(client) };
    }),
  );
}
