import { READY_MADE_MARK } from '../../api/node-paths.ts';
import { imageRelease } from '../../api/releases.ts';
import { checked } from '../../client/command-line/checked.ts';
import { reportIgnored } from '../../client/command-line/settings.ts';
import { logError, logText } from '../../client/klog.ts';
import { SECOND, type Env } from '../../sim/env.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import type { AdmissionConfiguration } from './admission/configuration.ts';
import { readAdmissionConfiguration } from './admission/configuration.ts';
import type { AuditLog } from './context.ts';
import { startControllers } from './controllers/start.ts';
import { createServer } from './create-server.ts';
import { handleExchange } from './handle.ts';
import type { Options } from './options.ts';
import { parseOptions } from './options.ts';
import type { AdmissionPlugin } from './server.ts';
import { SETTINGS } from './settings.ts';
import { createEtcdClient, type EtcdClient } from './storage/etcd-client.ts';

/** Models storagebackend/factory/etcd3.go: a server that does not reach etcd in this time ends. */
const DIAL_TIMEOUT = 20 * SECOND;
/** The exit code of klog.Fatal. */
const FATAL = 255;
const ANONYMOUS_RESET =
  'AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer';

/** The API server. It is stateless and reads everything from etcd. See options.ts for its arguments. */
export const kubeApiserver = checked(SETTINGS, (env) => {
  const options = parseOptions(env);
  if (options.anonymous === 'reset') logText(env, 'W', 'authentication.go:841', ANONYMOUS_RESET);
  logText(env, 'I', 'server.go:150', `Version: ${imageRelease(env).gitVersion}`);
  const { admissionConfigFile, audit, enabledPlugins, disabledPlugins, encryptionConfigFile } = options;
  const isAudited = audit.policyFile !== '' || audit.path !== '';
  const hasUsualPlugins = enabledPlugins.join() === 'NodeRestriction' && disabledPlugins.length === 0;
  if (admissionConfigFile === '' && encryptionConfigFile === '' && !isAudited && hasUsualPlugins)
    return serve(env, options, {});
  env.spawn(async () => {
    const { choosePlugins, ignoredPlugins } = await env.load(() => import('./admission/optional/index.ts'));
    const admission = choosePlugins(imageRelease(env), enabledPlugins, disabledPlugins);
    if (typeof admission === 'string') return fail(env, admission);
    const configuration =
      admissionConfigFile === '' ? undefined : await readAdmissionConfiguration(env, admissionConfigFile);
    if (typeof configuration === 'string')
      return fail(env, `failed to apply admission: failed to read plugin config: ${configuration}`);
    for (const name of ignoredPlugins(imageRelease(env), enabledPlugins))
      reportIgnored(env, SETTINGS, `the admission plugin ${name}`);
    for (const name of configuration?.ignored ?? [])
      reportIgnored(env, SETTINGS, `the configuration of the admission plugin ${name}`);
    const log = isAudited ? (await env.load(() => import('./audit/audit-log.ts'))).openAuditLog(env, audit) : undefined;
    if (typeof log === 'string') return fail(env, log);
    const encrypt =
      encryptionConfigFile === ''
        ? undefined
        : (await env.load(() => import('./encryption/open.ts'))).openEncryption(env, encryptionConfigFile);
    if (typeof encrypt === 'string') return fail(env, encrypt);
    serve(env, options, { admission, configuration, log, encrypt });
  });
});

/** Parts that only some servers need. */
interface Extras {
  readonly admission?: readonly AdmissionPlugin[] | undefined;
  readonly configuration?: AdmissionConfiguration | undefined;
  readonly log?: AuditLog | undefined;
  readonly encrypt?: ((etcd: EtcdClient) => EtcdClient) | undefined;
}

function serve(env: Env, options: Options, { admission, configuration, log, encrypt = (etcd) => etcd }: Extras): void {
  env.trace({ type: 'servers', addresses: options.etcdServers });
  const etcd = encrypt(createEtcdClient(env, createHttpClient, options.etcdServers, options.etcdTls));
  env.after(DIAL_TIMEOUT, () => {
    if (etcd.reached()) return;
    logText(
      env,
      'F',
      'instance.go:232',
      'Error creating leases: error creating storage factory: context deadline exceeded',
    );
    env.exit(FATAL);
  });
  const server = createServer(env, etcd, options, createHttpClient, configuration, log, admission);
  const address = `${options.bindAddress}:${options.securePort}`;
  serveHttp(env, address, (exchange) => handleExchange(server, exchange), {
    protocol: 'api',
    credentials: options.credentials,
    error: (reason) =>
      fail(env, `failed to create listener: failed to listen on ${address}: listen tcp ${address}: bind: ${reason}`),
  });
  logText(env, 'I', 'secure_serving.go:211', `Serving securely on ${address}`);
  startControllers(server, env.disk.read(READY_MADE_MARK) !== undefined);
}

function fail(env: Env, error: string): void {
  logError(env, 'run.go:72', 'command failed', error);
  env.exit(1);
}
