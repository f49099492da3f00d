// The traces that component tests display. Each cluster runs once, when the first test needs its trace.
import { LATEST_VERSION } from '../../api/releases.ts';
import { Cluster, holderOf } from '../../cluster/cluster.ts';
import type { Topology } from '../../cluster/topology.ts';
import { assert, must } from '../../lib/assert.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';

/** A named point in a trace, with the records since the previous one. */
interface Moment {
  readonly name: string;
  readonly now: Micros;
  readonly events: readonly TraceEvent[];
}

export interface Trace {
  readonly topology: Topology;
  readonly moments: readonly Moment[];
}

/** Runs on a booted cluster, and calls `mark` at each moment that a test displays. */
type Script = (cluster: Cluster, mark: (name: string) => void) => Promise<void>;

async function record(topology: Partial<Topology>, script: Script): Promise<Trace> {
  const moments: Moment[] = [];
  const pending: TraceEvent[] = [];
  const cluster = new Cluster({
    topology: { version: LATEST_VERSION, cloud: true, ...topology },
    onTrace: (events) => pending.push(...events),
  });
  const mark = (name: string): void => void moments.push({ name, now: cluster.now, events: pending.splice(0) });
  assert(await cluster.boot(), 'not every node became Ready');
  // The addons start after the nodes are Ready.
  await cluster.runFor(10 * SECOND);
  mark('booted');
  await script(cluster, mark);
  return { topology: cluster.topology, moments };
}

function defineTrace(topology: Partial<Topology>, script: Script): () => Promise<Trace> {
  let trace: Promise<Trace> | undefined;
  return () => (trace ??= record(topology, script));
}

export const smallCluster = defineTrace({ controlPlanes: 1, workers: 1 }, async (cluster, mark) => {
  await cluster.type('kubectl logs -n kube-system kube-scheduler-cp-1 | grep -c "Attempting to acquire"');
  mark('scheduler log searched');
  for (const script of [ignoreSettings, reusePodName, callWebhooks, healMachine]) await script(cluster, mark);
});

const ignoreSettings: Script = async (cluster, mark) => {
  await cluster.type(
    `ssh worker-1 'echo readOnlyPort: 10255 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
  );
  await cluster.runFor(2 * SECOND);
  mark('kubelet reconfigured');
  await cluster.type(
    'ssh cp-1 sed -i s/enable-bootstrap-token-auth/profiling/ /etc/kubernetes/manifests/kube-apiserver.yaml',
  );
  await cluster.runFor(5 * SECOND);
  mark('API server reconfigured');
};

const reusePodName: Script = async (cluster, mark) => {
  await cluster.type('kubectl run twin --image=adminer:4.8.1');
  await cluster.runFor(10 * SECOND);
  mark('first twin running');
  await cluster.type('kubectl delete pod twin --now');
  await cluster.type('kubectl run twin --image=nginx');
  await cluster.runFor(5 * SECOND);
  mark('second twin running');
};

const callWebhooks: Script = async (cluster, mark) => {
  await cluster.type('kubectl apply -f webhook.yaml');
  await cluster.runFor(25 * SECOND);
  await cluster.type('kubectl run good --image=nginx');
  await cluster.runFor(5 * SECOND);
  mark('Pod mutated');
  await cluster.type('kubectl run bad --image=nginx --labels=webhook-e2e-test=webhook-disallow');
  mark('Pod denied');
  await cluster.type('kubectl -n guard scale deployment guard --replicas=0');
  await cluster.runFor(5 * SECOND);
  await cluster.type('kubectl create deployment web --image=nginx');
  await cluster.runFor(5 * SECOND);
  mark('webhook down');
  await cluster.type('kubectl delete mutatingwebhookconfigurations,validatingwebhookconfigurations --all');
};

const healMachine: Script = async (cluster, mark) => {
  cluster.fault('power-off worker-1');
  await cluster.runFor(60 * SECOND);
  mark('worker-1 powered off');
  cluster.fault('heal all');
  await cluster.runFor(20 * SECOND);
  await cluster.type(`kubectl run test --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  await cluster.runFor(20 * SECOND);
  mark('Pod running on healed worker-1');
};

/** Gives each of the fourteen questions a subject, and then loses etcd's quorum. */
export const threeControlPlanes = defineTrace({ controlPlanes: 3, workers: 2 }, async (cluster, mark) => {
  await cluster.type(
    'k create deploy web --image=nginx --replicas=2; k create svc nodeport web --tcp=80 --node-port=30080',
  );
  await cluster.type('k run brief --image=nginx; k delete pod brief --now');
  await cluster.type(`k run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
  await cluster.type('visit http://10.0.0.21:30080/ every 1s');
  await cluster.runFor(12 * SECOND);
  cluster.fault(`kill ${must(cluster.view.leader)}/etcd`);
  await cluster.runFor(8 * SECOND);
  cluster.fault('power-off worker-2');
  await cluster.runFor(25 * SECOND);
  mark('worker-2 powered off');

  const leader = holderOf(cluster.view, 'kube-scheduler');
  for (const host of ['cp-1', 'cp-2', 'cp-3']) if (host !== leader) cluster.fault(`power-off ${host}`);
  await cluster.runFor(20 * SECOND);
  mark('quorum lost');

  cluster.fault('heal all');
  await cluster.runFor(15 * SECOND);
  mark('quorum back');
});

export const olderVersion = defineTrace({ version: '1.35', controlPlanes: 1, workers: 1 }, async (cluster, mark) => {
  await cluster.type('ssh cp-1 sudo sed -i s/v1.35.0/v1.36.3/ /etc/kubernetes/manifests/kube-scheduler.yaml');
  await cluster.runFor(10 * SECOND);
  mark('scheduler upgraded');
});
