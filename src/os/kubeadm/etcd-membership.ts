// Adds and removes this machine's member of a stacked etcd cluster. Models cmd/kubeadm/app/phases/etcd and util/etcd.
import { Ports } from '../../api/ports.ts';
import { EtcdPaths, type Member, type MemberListResponse } from '../../api/protocols/etcd.ts';
import { errorText } from '../../cli/etcdctl/rpc.ts';
import type { RestClient } from '../../client/contract.ts';
import { Pods } from '../../client/resources.ts';
import { etcdPod } from '../../kubeadm/static-pods.ts';
import { SECOND } from '../../lib/time.ts';
import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { retried } from './api.ts';
import { aggregate, asAdmin, failureOf, KubeadmError, readFile, wrap, type Run } from './call.ts';
import { writeManifest } from './phases/manifests.ts';
import { waitFor } from './wait.ts';

/** Client URLs. */
type Endpoints = readonly string[];

const REQUEST_TIMEOUT = 2 * SECOND;
const CLIENT_URL = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

const peerUrlOf = ({ node }: Run): string => `https://${node.advertiseAddress}:${Ports.etcdPeer}`;
const ownMember = (run: Run, members: readonly Member[]) =>
  members.find(({ peerUrls }) => peerUrls[0] === peerUrlOf(run));
const addressOf = (url = ''): string => url.replace('https://', '');

export async function checkEtcd(run: Run): Promise<void> {
  if (run.cluster.etcd.external !== undefined)
    return run.task.print('[check-etcd] Skipping etcd check in external mode\n');
  await run.task.print('[check-etcd] Checking that the etcd cluster is healthy\n');
  const endpoints = await findEndpoints(run);
  await wrap('etcd cluster is not healthy', () => checkMajority(run, endpoints));
}

/** The member starts as a learner, so the quorum grows only after it has caught up. */
export async function joinEtcd(run: Run): Promise<void> {
  const { task } = run;
  if (run.cluster.etcd.external !== undefined)
    return task.print('[control-plane-join] Using external etcd - no local stacked instance added\n');
  await wrap('error creating local etcd static pod manifest file', async () => {
    const endpoints = await findEndpoints(run);
    const members = await withMembers(run, endpoints, async (current) =>
      ownMember(run, current)
        ? current
        : callEtcd(run, endpoints, 'memberAdd', { peerUrls: [peerUrlOf(run)], isLearner: true }),
    );
    await task.print('[etcd] Announced new etcd member joining to the existing etcd cluster\n');
    await task.print('[etcd] Creating static Pod manifest for "etcd"\n');
    const initialCluster = members.map(({ id, name, peerUrls: [peerUrl = ''] }) => ({
      name: peerUrl === peerUrlOf(run) ? run.node.name : name || id,
      peerUrl,
    }));
    await writeManifest(run, etcdPod(run, initialCluster));
    await withMembers(run, endpoints, async (current) => {
      const member = ownMember(run, current);
      if (member === undefined) throw new KubeadmError('no member id found for peer URL');
      if (!member.isLearner) return;
      if (member.name === '') throw new KubeadmError(`the etcd member ${member.id} is not started`);
      await callEtcd(run, endpoints, 'memberPromote', { id: member.id });
    });
    await task.print('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n');
    await wrap('timeout waiting for etcd cluster to be available', async () =>
      checkMajority(run, await votersOf(run, endpoints)),
    );
  });
}

/** The last member stays, because etcd can't remove it. */
export async function leaveEtcd(run: Run): Promise<void> {
  const endpoints = await findEndpoints(run);
  await withMembers(run, endpoints, async (members) => {
    const member = ownMember(run, members);
    if (member !== undefined && members.length > 1) await callEtcd(run, endpoints, 'memberRemove', { id: member.id });
  });
}

/** The etcd Pods' annotations lead to some members, which know the rest. */
export async function findEndpoints(run: Run): Promise<Endpoints> {
  const annotated = async (client: RestClient): Promise<Endpoints> => {
    const { items } = await client.list(Pods, {
      namespace: 'kube-system',
      labelSelector: 'component=etcd,tier=control-plane',
    });
    const urls = items.flatMap(({ metadata }) => metadata.annotations?.[CLIENT_URL] ?? []);
    if (urls.length === 0) throw new KubeadmError('context deadline exceeded');
    return urls;
  };
  const known = await wrap('could not retrieve the list of etcd endpoints', () =>
    asAdmin(run, (client) => retried(run, () => annotated(client))),
  );
  return wrap('error syncing endpoints with etcd', () => votersOf(run, known));
}

const votersOf = (run: Run, endpoints: Endpoints): Promise<Endpoints> =>
  withMembers(run, endpoints, async (members) =>
    members.flatMap(({ isLearner, clientUrls }) => (isLearner ? [] : clientUrls)),
  );

export async function checkMajority(run: Run, endpoints: Endpoints): Promise<void> {
  const errors: string[] = [];
  for (const url of endpoints) {
    const error = await failureOf(() => retriedAt(run, url, () => callEtcd(run, [url], 'status')));
    if (error !== undefined) errors.push(`the status of member ${url} is not available: ${error}`);
  }
  if (2 * errors.length >= endpoints.length) throw new KubeadmError(aggregate(errors));
}

const retriedAt = <T>({ task, node }: Run, url: string | undefined, attempt: () => Promise<T>): Promise<T> =>
  waitFor(task, { target: 'etcd', address: addressOf(url), timeout: node.timeouts.etcdAPICall }, attempt);

/** Each attempt sees the current members, because a change that timed out may still have happened. */
const withMembers = <T>(
  run: Run,
  endpoints: Endpoints,
  attempt: (members: readonly Member[]) => Promise<T>,
): Promise<T> => retriedAt(run, endpoints[0], async () => attempt(await callEtcd(run, endpoints, 'memberList')));

/** Tries the endpoints in turn, and returns the members in the response. */
async function callEtcd(
  run: Run,
  endpoints: Endpoints,
  method: keyof typeof EtcdPaths,
  request = {},
): Promise<readonly Member[]> {
  const read = (file: string): string => readFile(run, `${run.cluster.certificatesDir}/etcd/${file}`);
  const credentials = { certificate: read('healthcheck-client.crt'), key: read('healthcheck-client.key') };
  const options = { protocol: 'etcd', authorities: read('ca.crt'), credentials, timeout: REQUEST_TIMEOUT } as const;
  let rejection: string | undefined;
  for (const url of endpoints) {
    const client = createHttpClient(run.task.env, addressOf(url), options);
    try {
      const { status, body } = await run.task.wait(
        client.request({ method: 'POST', path: EtcdPaths[method], body: JSON.stringify(request) }),
      );
      if (status < 300) return (JSON.parse(body) as Partial<MemberListResponse>).members ?? [];
      rejection = errorText(body);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
    } finally {
      client.close();
    }
  }
  // etcd's client reports every connection failure as a timeout.
  throw new KubeadmError(rejection ?? 'context deadline exceeded');
}
