import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Agent } from 'node:https';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { GatewayHost, parseGatewayInput } from '../../api/protocols/gateway.ts';
import { GatewayNames } from '../../api/protocols/page-gateway.ts';
import type { ToStudent } from '../protocol.ts';
import { certify } from '../../kubeadm/pki.ts';
import { bootstrapToken, clusterAuthority } from '../../cluster/pki.ts';
import { gatewayPkiOf } from '../../cluster/provision.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { bootUntilReady, createRun } from '../../gateway/cluster-behind.ts';
import { newSecret } from '../../gateway/guard.ts';
import { HttpsClient } from '../../gateway/https-client.testing.ts';
import { listenLocally } from '../../gateway/listen.ts';
import { openPageGateway } from '../../gateway/page-gateway.ts';
import { GATEWAY_TOKEN, openClassroom, type Peer } from './class.testing.ts';
import { sharedRuns } from './shared-runs.ts';

const WHO_AM_I = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
const TOKEN = '/api/v1/namespaces/default/serviceaccounts/default/token';
const post = (kind: string, token?: string) => ({
  method: 'POST',
  headers: { 'content-type': 'application/json', ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) },
  body: JSON.stringify({
    apiVersion: 'authentication.k8s.io/v1',
    kind,
    ...(kind === 'TokenRequest' ? { spec: {} } : {}),
  }),
});

interface Attempt {
  readonly cert?: string;
  readonly key?: string;
  readonly token?: string;
}

/** The user as whom the gateway lets the attempt in, or the message of its refusal. The second request resumes the TLS session. */
async function outcome(address: string, { token, ...pair }: Attempt): Promise<string> {
  const agent = new Agent({ ...pair, rejectUnauthorized: false });
  const ask = () =>
    new HttpsClient(`server: ${address}`).json(WHO_AM_I, { ...post('SelfSubjectReview', token), agent });
  const [first, second] = [await ask(), await ask()];
  expect(second.code).toBe(first.code);
  return first.status?.userInfo?.username ?? first.message;
}

/** A student replays the run, and so also sees the token that the teacher has created. */
function attemptsOf(student: Peer<ToStudent>, token: string): readonly Attempt[] {
  return student.all('run').flatMap(({ start: { topology, seed, epoch } }) => {
    const { secret } = parseTopology(topology);
    const forged = certify(clusterAuthority(secret, epoch), {
      name: 'forged',
      groups: ['system:masters'],
      auth: ['client'],
    });
    const pairs = [gatewayPkiOf({ secret }, seed, epoch).admin, forged].map(({ certificate, key }) => ({
      cert: certificate,
      key,
    }));
    return [...pairs, { token: bootstrapToken(secret) }, { token }, {}];
  });
}

async function bootCluster() {
  const topology = parseTopology({ controlPlanes: 1, workers: 1, door: true, secret: newSecret() });
  const [seed, epoch, notes] = [1, Date.now() * 1_000, { hear: undefined }];
  let page: WebSocket | undefined;
  let above = 0;
  const session = createRun({ topology, seed, epoch, notes, hear: (text) => page?.send(text) });
  await bootUntilReady(session, topology, notes);
  await session.setSpeed(1);
  /** Puts the cluster behind the gateway of the server at this port, as a page does. */
  const connect = async (port: number): Promise<void> => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}${GatewayNames.path}`, [GatewayNames.protocol, GATEWAY_TOKEN], {
      origin: `http://127.0.0.1:${port}`,
    });
    await new Promise((resolve) => socket.once('open', resolve));
    page = socket;
    socket.on('message', (data) => {
      if (parseGatewayInput(String(data)) !== undefined)
        void session.input({ kind: 'text', process: GatewayHost.process, text: String(data) });
    });
    socket.send(JSON.stringify({ page: 'open', above: (above += 1_000), pki: gatewayPkiOf(topology, seed, epoch) }));
    await new Promise((resolve) => socket.once('message', resolve));
  };
  return { session, connect };
}

it("nothing that a student receives opens the teacher's gateway, during the class or after it", async () => {
  const room = await openClassroom();
  const { session, connect } = await bootCluster();
  await connect(room.port);
  const kubectl = new HttpsClient(readFileSync(room.gateway.kubeconfig, 'utf8'));
  const me = await kubectl.json(WHO_AM_I, post('SelfSubjectReview', 'a-real-token'));
  expect(me.status.userInfo.username).toBe('kubernetes-admin');
  const token: string = (await kubectl.json(TOKEN, post('TokenRequest'))).status.token;

  (await room.teacher()).send({ t: 'run', recording: await session.export() });
  const student = await room.join();
  await student.last('clock');
  const received =
    JSON.stringify(student.heard) + (await (await fetch(`http://127.0.0.1:${room.server.port}/index.html`)).text());
  expect(received).toContain(WHO_AM_I);
  const [key, certificate] = [kubectl.options.key, kubectl.options.cert].map((pem) => String(pem).split('\n')[1] ?? '');
  for (const secret of [GATEWAY_TOKEN, key, certificate, 'a-real-token']) expect(received).not.toContain(secret);

  const attempts = attemptsOf(student, token);
  const outcomes = (address: string) => Promise.all(attempts.map((attempt) => outcome(address, attempt)));
  const refused = Array(5).fill(expect.stringContaining("students have this run's keys"));
  const { length } = (await session.export()).inputs.filter(isRequest);
  expect(await outcomes(room.gateway.address)).toEqual(refused);
  const exec = new WebSocket(`${room.gateway.address.replace('https', 'wss')}/api/v1/namespaces/default/pods/a/log`, {
    ...attempts[0],
    rejectUnauthorized: false,
  });
  expect(await new Promise((resolve) => exec.on('error', ({ message }) => resolve(message)))).toContain('403');
  expect((await session.export()).inputs.filter(isRequest)).toHaveLength(length);

  const withoutClass = async (folder: string): Promise<string[]> => {
    const isShared = sharedRuns(join(room.folder, folder), false);
    const gateway = await openPageGateway({
      page: '',
      token: GATEWAY_TOKEN,
      kubeconfig: join(room.folder, 'later'),
      isShared,
    });
    const server = createServer();
    server.on('upgrade', (request, socket, head) => gateway.upgrade(request, socket, head));
    await connect(await listenLocally(server, 0));
    const found = await outcomes(gateway.address);
    await gateway.close();
    server.close().closeAllConnections();
    return found;
  };
  expect(await withoutClass('class-runs')).toEqual(refused);
  // The attempts are real: they open a gateway that knows of no class.
  expect(await withoutClass('another computer')).toEqual([
    'kubernetes-admin',
    'forged',
    expect.stringContaining('system:bootstrap:'),
    'system:serviceaccount:default:default',
    expect.stringContaining('system:anonymous'),
  ]);
  await session.stop();
  await room.close();
});

function isRequest(input: object): boolean {
  return 'text' in input && String(input.text).startsWith('{"t":"request"');
}
