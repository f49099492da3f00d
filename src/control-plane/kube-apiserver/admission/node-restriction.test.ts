import { describe, expect, it } from 'vitest';
import { REQUESTS } from '../../../lib/x509/requests.testing.ts';
import type { ApiReply } from '../harness.testing.ts';
import { createHarness } from '../harness.testing.ts';

const PODS = '/api/v1/namespaces/default/pods';
const NODES = '/api/v1/nodes';

describe('a kubelet', async () => {
  const { call } = await createHarness();
  const kubelet = { 'x-remote-user': 'system:node:mine', 'x-remote-group': 'system:nodes' };
  const messageOf = async (...request: Parameters<typeof call>): Promise<string> => {
    const [method, path, body] = request;
    const { status, body: answer }: ApiReply = await call(method, path, body, kubelet);
    return status < 300 ? 'allowed' : (answer.message as string);
  };
  const podOn = (name: string, nodeName: string): object => ({
    metadata: { name },
    spec: { nodeName, containers: [{ name: 'c', image: 'c' }], automountServiceAccountToken: false },
  });
  await call('POST', '/api/v1/namespaces', { metadata: { name: 'default' } });
  await call('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  for (const name of ['mine', 'other']) await call('POST', NODES, { metadata: { name, labels: { a: 'b' } } });
  for (const name of ['mine', 'other']) await call('POST', PODS, podOn(name, name));

  it('changes only its own node, without taints and labels that attract pods', async () => {
    const { body: node } = await call('GET', `${NODES}/mine`);
    const withLabel = (label: string): object => ({
      ...node,
      metadata: { ...node.metadata, labels: { [label]: 'x' } },
    });
    expect(await messageOf('PUT', `${NODES}/mine`, withLabel('kubernetes.io/arch'))).toBe('allowed');
    const { body: next } = await call('GET', `${NODES}/mine`);
    for (const label of ['node-restriction.kubernetes.io/secret', 'node-role.kubernetes.io/control-plane'])
      expect(
        await messageOf('PUT', `${NODES}/mine`, { ...next, metadata: { ...next.metadata, labels: { [label]: 'x' } } }),
      ).toBe(`nodes "mine" is forbidden: is not allowed to modify labels: ${label}`);
    const tainted = { ...next, spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] } };
    expect(await messageOf('PUT', `${NODES}/mine`, tainted)).toBe(
      'nodes "mine" is forbidden: node "mine" is not allowed to modify taints',
    );
    const { body: other } = await call('GET', `${NODES}/other`);
    expect(await messageOf('PUT', `${NODES}/other/status`, other)).toBe(
      'nodes "other" is forbidden: node "mine" is not allowed to modify node "other"',
    );
  });

  it('creates only mirror pods, and deletes only pods of its node', async () => {
    expect(await messageOf('POST', PODS, podOn('new', 'mine'))).toBe(
      'pods "new" is forbidden: pod does not have "kubernetes.io/config.mirror" annotation, node "mine" can only create mirror pods',
    );
    expect(await messageOf('DELETE', `${PODS}/other`)).toBe(
      'pods "other" is forbidden: node "mine" can only delete pods with spec.nodeName set to itself',
    );
    expect(await messageOf('DELETE', `${PODS}/mine`)).toBe('allowed');
  });

  it('gets only tokens for pods of its node', async () => {
    const path = '/api/v1/namespaces/default/serviceaccounts/default/token';
    const { body: pod } = await call('GET', `${PODS}/other`);
    const request = (boundObjectRef?: object): object => ({ spec: { boundObjectRef } });
    expect(await messageOf('POST', path, request())).toBe(
      'serviceaccounts "default" is forbidden: node requested token not bound to a pod',
    );
    const bound = { apiVersion: 'v1', kind: 'Pod', name: 'other', uid: pod.metadata.uid };
    expect(await messageOf('POST', path, request(bound))).toBe(
      'serviceaccounts "default" is forbidden: node requested token bound to a pod scheduled on a different node',
    );
  });

  it('gets a token for one audience at a time', async () => {
    const volumes = [
      { name: 'v', projected: { sources: [{ serviceAccountToken: { path: 't', audience: 'vault' } }] } },
    ];
    const spec = { nodeName: 'mine', containers: [{ name: 'c', image: 'c' }], volumes };
    const { body: pod } = await call('POST', PODS, { metadata: { name: 'client' }, spec });
    const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: 'client', uid: pod.metadata.uid };
    const ask = (...audiences: string[]) =>
      messageOf('POST', '/api/v1/namespaces/default/serviceaccounts/default/token', {
        spec: { boundObjectRef, audiences },
      });
    expect(await ask('vault')).toBe('allowed');
    expect(await ask('vault', 'bank')).toMatch(/node may only request 0 or 1 audiences$/);
  });

  it('requests a kubelet certificate only in its own name', async () => {
    const request = (signerName: string) => ({
      metadata: { generateName: 'csr-' },
      spec: { request: btoa(REQUESTS.alice), signerName, usages: ['client auth'] },
    });
    const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
    expect(await messageOf('POST', path, request('kubernetes.io/kube-apiserver-client-kubelet'))).toMatch(
      /can only create a node CSR with CN=system:node:mine$/,
    );
    expect(await messageOf('POST', path, request('example.com/signer'))).toBe('allowed');
  });
});
