import { DRA_PLUGIN, DraPaths, type ClaimReference, type DraMethods, type Prepared } from '../../api/protocols/dra.ts';
import { ApiError } from '../../client/client.ts';
import { inClusterClient } from '../../client/component-client.ts';
import { logText } from '../../client/klog.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { ResourceClaims } from '../../client/resources.ts';
import type { Env } from '../../sim/env.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import { RpcFailure, type Exchange } from '../../sim/net/http.ts';
import { DeviceState } from './device-state.ts';
import { publishDevices } from './publish-devices.ts';

const DRIVER = 'gpu.example.com';

/** Environment: NODE_NAME, NUM_DEVICES, CDI_ROOT, HEALTHCHECK_PORT and the kubelet's two directories. */
export function runDriver(env: Env): void {
  const variables = (env.args['env'] ?? {}) as Readonly<Record<string, string>>;
  const nodeName = variables['NODE_NAME'] ?? env.host;
  const count = Number(variables['NUM_DEVICES'] ?? 8);
  const registrar = variables['KUBELET_REGISTRAR_DIRECTORY_PATH'] ?? '/var/lib/kubelet/plugins_registry';
  const plugins = variables['KUBELET_PLUGINS_DIRECTORY_PATH'] ?? '/var/lib/kubelet/plugins';
  const client = recordedClient(env, inClusterClient(env, { userAgent: 'dra-example-kubeletplugin' }), DRIVER);
  const folder = `${plugins}/${DRIVER}`;
  const sockets = { registration: `${registrar}/${DRIVER}-reg.sock`, endpoint: `${folder}/dra.sock` };
  const state = new DeviceState(env.disk, {
    driver: DRIVER,
    nodeName,
    cdiRoot: variables['CDI_ROOT'] ?? '/etc/cdi',
    checkpoint: `${folder}/checkpoint.json`,
  });

  async function prepare({ name, namespace, uid }: ClaimReference): Promise<Prepared> {
    try {
      const devices = state.prepare(await client.get(ResourceClaims, name, namespace));
      const text = devices.map(
        (device) =>
          `{[${device.requestNames.join(' ')}] ${device.poolName} ${device.deviceName} [${device.cdiDeviceIds.join(' ')}]}`,
      );
      logText(env, 'I', 'driver.go:133', `Returning newly prepared devices for claim '${uid}': [${text.join(' ')}]`);
      return { devices };
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      return { error: `failed to fetch ResourceClaim ${name} in namespace ${namespace}` };
    }
  }

  async function prepareAll(claims: readonly ClaimReference[]): Promise<Readonly<Record<string, Prepared>>> {
    logText(env, 'I', 'driver.go:106', `PrepareResourceClaims is called: number of claims: ${claims.length}`);
    const answers: Record<string, Prepared> = {};
    for (const claim of claims) answers[claim.uid] = await prepare(claim);
    return answers;
  }

  function unprepareAll(claims: readonly ClaimReference[]): Readonly<Record<string, object>> {
    logText(env, 'I', 'driver.go:138', `UnprepareResourceClaims is called: number of claims: ${claims.length}`);
    for (const { uid } of claims) state.unprepare(uid);
    return Object.fromEntries(claims.map(({ uid }) => [uid, {}]));
  }

  serveHttp(env, `unix:${sockets.endpoint}`, (exchange) => {
    const { path, body } = exchange.request;
    const { claims } = JSON.parse(body) as DraMethods['nodePrepareResources']['request'];
    if (path === DraPaths.nodeUnprepareResources) answer(exchange, { claims: unprepareAll(claims) });
    else env.spawn(async () => answer(exchange, { claims: await prepareAll(claims) }));
  });
  serveHttp(env, `unix:${sockets.registration}`, (exchange) => {
    const isInfo = exchange.request.path === DraPaths.getInfo;
    answer(exchange, isInfo ? { type: DRA_PLUGIN, name: DRIVER, endpoint: sockets.endpoint } : {});
  });
  serveHttp(env, `0.0.0.0:${variables['HEALTHCHECK_PORT'] ?? 51515}`, (exchange) =>
    answer(exchange, { status: 'SERVING' }),
  );
  for (const socket of Object.values(sockets)) env.disk.write(socket, '');
  env.onSignal(() => {
    for (const socket of Object.values(sockets)) env.disk.remove(socket);
    env.exit(0);
  });
  publishDevices(env, client, { driver: DRIVER, nodeName, count });
}

function answer(exchange: Exchange, value: object): void {
  exchange.respond(200, JSON.stringify(value));
}
