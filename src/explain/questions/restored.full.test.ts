import { expect, test } from 'vitest';
import { Watched } from '../headline/watched.testing.ts';
import { asked } from './asked.testing.ts';

const RESTORE = [
  'scp backup.db cp-1:/root/',
  'ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml /root/',
  'echo "Waiting until the kubelet has stopped both programs."',
  'while ssh cp-1 crictl ps | grep -q -e etcd -e kube-apiserver; do sleep 2; done',
  'ssh cp-1 rm -rf /var/lib/etcd',
  'ssh cp-1 etcdutl snapshot restore backup.db --name cp-1 --data-dir /var/lib/etcd --initial-cluster cp-1=https://10.0.0.11:2380 --initial-advertise-peer-urls https://10.0.0.11:2380 --bump-revision 1000000 --mark-compacted 2> /dev/null',
  'ssh cp-1 mv /root/etcd.yaml /root/kube-apiserver.yaml /etc/kubernetes/manifests/',
  'echo "The backup is restored. The API server starts in a moment."',
];

test('a restore brings one pod back and removes another', async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const before = [
    'kubectl run shop --image=nginx; sleep 8',
    'etcdctl snapshot save backup.db',
    'kubectl run wiki --image=nginx; kubectl delete pod shop; sleep 8',
  ];
  for (const line of [...before, ...RESTORE, 'sleep 50']) await run.cluster.type(line);
  await run.type('kubectl get pods');
  expect(asked(run, 'pod shop').says).toBe('It is running on worker-1.');
  expect(asked(run, 'pod wiki').says).toBe("etcd was restored from a backup that doesn't contain it.");
}, 120_000);
