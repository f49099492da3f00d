import { describe, expect, it } from 'vitest';
import { must } from '../lib/assert.ts';
import { podsOf } from '../cluster/cluster.ts';
import { effectOfNotice } from './effect.ts';
import { CREATE, EXPOSE, Outage, told, VISIT } from './outages.testing.ts';

const SURE = { ways: [], doubts: [] };
const podKeys = ({ cluster }: Outage): string[] =>
  podsOf(cluster.view, 'default').map(({ metadata }) => `/registry/pods/default/${metadata.name}`);

// outages.test.ts has one more outage.
describe('the proof of an outage among harmless actions @sweep', () => {
  it('finds two faults that are needed together', async () => {
    const outage = new Outage({ etcd: 'external', etcdMembers: 3, workers: 1 });
    await outage.play('!latency laptop balancer 20ms', 'fault power-off etcd-1', 4, '!pause etcd-2', 10);
    const notice = must(outage.notices.find(({ kind }) => kind === 'no-quorum'));
    expect(told(await outage.prove(() => effectOfNotice(notice)))).toEqual({
      effect: 'etcd has no quorum, so all writes fail',
      causes: ['fault power-off etcd-1', 'fault pause etcd-2'],
      scene: [],
      ...SURE,
    });
  });

  it('finds two faults that are each enough', async () => {
    const faults = ['power-off worker-1', 'partition internet | worker-1'];
    const outage = await new Outage().play(CREATE, EXPOSE, 8, VISIT, 3, ...faults.map((one) => `!${one}`), 12);
    const causes = faults.map((one) => `fault ${one}`);
    expect(told(await outage.prove((at) => ({ kind: 'visits', at })))).toEqual({
      effect: 'requests are failing',
      causes,
      scene: [CREATE, EXPOSE, VISIT],
      ways: causes.map((one) => [one]),
      doubts: [],
    });
  });

  it('blames a fault that its heal has ended, and not an earlier one', async () => {
    const cut = 'partition internet | worker-1';
    const outage = await new Outage().play('!pause worker-1', 1, '!heal 1', CREATE, EXPOSE, 8, VISIT, 3);
    await outage.play(`!${cut}`, 16, 'fault heal 2', 3);
    const proof = await outage.prove((at) => ({ kind: 'visits', at }));
    expect(told(proof)).toEqual({
      effect: 'requests are failing',
      causes: [`fault ${cut}`],
      scene: [CREATE, EXPOSE, VISIT],
      ...SURE,
    });
    expect(proof.actions.filter(({ healedAt }) => healedAt !== undefined)).toHaveLength(2);
  });

  it('keeps a command that names a generated pod', async () => {
    const outage = await new Outage().play('kubectl create deployment other --image=nginx', CREATE, 8);
    const pod = must(podKeys(outage).find((key) => key.includes('/web-')));
    const change = `kubectl set image pod/${pod.split('/').at(-1) ?? ''} nginx=nginx:nowhere`;
    await outage.play(change, 5);
    expect(told(await outage.prove((at) => ({ kind: 'symptom', key: pod, at })))).toEqual({
      effect: 'one of the web Pods cannot pull its image',
      causes: [change],
      scene: [CREATE],
      ...SURE,
    });
  });

  it('blames an earlier cordon for a Pending pod', async () => {
    const outage = await new Outage().play('kubectl label node worker-1 a=b', 'kubectl cordon worker-1', CREATE, 6);
    expect(told(await outage.prove((at) => ({ kind: 'symptom', key: must(podKeys(outage)[0]), at })))).toEqual({
      effect: 'one of the web Pods is waiting to be scheduled',
      causes: ['kubectl cordon worker-1'],
      scene: [CREATE],
      ...SURE,
    });
  });

  it('blames a command inside ssh for a condition', async () => {
    const outage = await new Outage().play('!slow-disk worker-1 5ms');
    for (const text of ['ssh worker-1', 'systemctl stop kubelet', 'exit']) {
      const message = JSON.stringify({ session: 1, kind: 'line', text });
      outage.cluster.input({ kind: 'text', process: 'laptop/terminal', text: message });
      await outage.play(0.5);
    }
    await outage.play('kubectl get events', 65);
    expect(told(await outage.prove((at) => ({ kind: 'condition', condition: 'not-ready worker-1', at })))).toEqual({
      effect: '“not-ready worker-1” holds',
      causes: ['ssh worker-1\nsystemctl stop kubelet\nexit'],
      scene: [],
      ...SURE,
    });
  });

  it('blames a saved file and its apply for a failed command', async () => {
    const outage = await new Outage().play('kubectl create namespace other');
    const quota = {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'none' },
      spec: { hard: { pods: '0' } },
    };
    await outage.cluster.save('quota.yaml', JSON.stringify(quota));
    const line = 'kubectl run one --image=nginx';
    await outage.play('kubectl apply -f quota.yaml', 1, line);
    expect(told(await outage.prove((at) => ({ kind: 'command', line, at })))).toEqual({
      effect: `the command “${line}” fails or hangs`,
      causes: ['kubectl apply -f quota.yaml  # after you saved quota.yaml'],
      scene: [line],
      ...SURE,
    });
  });

  it('blames a click in the dashboard for a deleted pod', async () => {
    const outage = await new Outage().play(CREATE, 4);
    const key = must(podKeys(outage)[0]);
    const path = '/apis/apps/v1/namespaces/default/deployments/web';
    for (const [id, method] of ['GET', 'DELETE'].entries()) {
      const text = JSON.stringify({ t: 'request', id, conn: 1, method, path, headers: {} });
      outage.cluster.input({ kind: 'text', process: 'laptop/dashboard', text });
      await outage.play(1, 'kubectl get deployments');
    }
    expect(told(await outage.prove((at) => ({ kind: 'deleted', key, at })))).toEqual({
      effect: `Pod ${key.split('/').at(-1) ?? ''} was deleted`,
      causes: ['deleted deployment default/web in the dashboard'],
      scene: [CREATE],
      ...SURE,
    });
  });

  it('blames the last outage, and not a repaired one with the same symptom', async () => {
    const select = (app: string): string => `kubectl set selector service web app=${app}`;
    const outage = await new Outage().play(CREATE, EXPOSE, 8, select('old'), 1, select('web'), 3, select('wbe'), 2);
    const proof = await outage.prove((at) => ({ kind: 'symptom', key: '/registry/services/specs/default/web', at }));
    expect(told(proof)).toMatchObject({ effect: 'Service web has no endpoints', causes: [select('wbe')], ...SURE });
    expect(told(proof)['scene']).toEqual([CREATE, EXPOSE, select('web')]);
  });
});
