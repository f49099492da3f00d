import { expect, test } from 'vitest';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { asked } from '../questions/asked.testing.ts';

const SMALL = { controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: false };
const SERVE = [
  'kubectl create service nodeport web --tcp=80 --node-port=30080',
  'kubectl rollout status deployment/web; sleep 3; visit http://10.0.0.21:30080/ every 500ms; sleep 2',
];

/** `web` calls this host for each visit. */
async function serveCaller(run: Watched, host: string): Promise<void> {
  const image = 'registry.example.com/web:1';
  await run.type(
    `echo "{image: '${image}', ports: [80], calls: {/: 'http://${host}/'}}" > web.yaml; docker push web.yaml`,
    `kubectl create deployment web --image=${image}`,
    ...SERVE,
  );
}

test('a chain of preemptions counts each victim once, and leads to the first new pod', async () => {
  const run = await Watched.boot(SMALL);
  const readinessProbe = { tcpSocket: { port: 80 }, initialDelaySeconds: 8 };
  const pod = podSpec({ resources: { requests: { cpu: '800m' } }, readinessProbe });
  await run.apply(
    workload('Deployment', 'web', pod, { replicas: 4 }),
    workload('Deployment', 'new', pod, { replicas: 0 }),
  );
  const command = 'kubectl scale deployment new --replicas=1';
  await run.type(...SERVE, 'kubectl create priorityclass usual --value=1 --global-default', command, 'sleep 6');
  expect(run.text).toMatch(/^[34] Pods of web were preempted by newer web Pods/);
  expect(asked(run, 'visit').origin).toMatchObject({ command });
});

test("a call to a deleted pod's address leads to the rollout", async () => {
  const run = await Watched.boot(SMALL);
  const readinessProbe = { tcpSocket: { port: 80 }, initialDelaySeconds: 1, periodSeconds: 1 };
  await run.apply(workload('Deployment', 'api', podSpec({ readinessProbe })));
  await run.type('kubectl rollout status deployment/api');
  await serveCaller(run, '$(kubectl get pods -o jsonpath={.items[0].status.podIP})');
  const command = 'kubectl set env deployment api A=1';
  await run.type(command, 'kubectl label deployment api a=b');
  expect((await run.until(/went to Pod api-.*, which was deleted .* earlier/)).origin).toMatchObject({ command });
});

test('an unanswered lookup leads to the action that ended the name servers', async () => {
  const run = await Watched.boot({ ...SMALL, workers: 2 });
  const place = (node: string): string =>
    `kubectl patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"${node}"}}}}}'`;
  await run.type('kubectl cordon worker-2');
  await serveCaller(run, 'example.com');
  const scale = 'kubectl scale deployment coredns -n kube-system --replicas=';
  await run.type(`${scale}0`, 'sleep 18');
  expect(asked(run, 'visit').details).toContain('Service kube-dns had no ready endpoints.');
  expect(asked(run, 'visit').origin?.command).toBe(`${scale}0`);
  await run.type('kubectl uncordon worker-2', place('worker-2'), `${scale}1`, 'sleep 12');
  const command = 'ssh worker-2 sudo reboot';
  await run.type(command, 'sleep 12');
  expect(asked(run, 'visit').details).toContain('All Pods behind Service kube-dns had stopped. They ran on worker-2.');
  expect(asked(run, 'visit').origin).toMatchObject({ command });
  await run.type('sleep 30');
  expect(asked(run, 'visit slow').says).toMatch(/looked up example\.com.* in DNS and got no response/);
});

test('an overload names the pod that sends most of the work', async () => {
  const run = await Watched.boot(SMALL);
  const server = { image: 'registry.k8s.io/hpa-example', resources: { limits: { cpu: '300m' } } };
  await run.apply(workload('Deployment', 'web', podSpec(server)));
  const command = `kubectl run crawler --image=busybox -- sh -c 'for i in $(seq 20); do while true; do wget -qO- web; done & done; wait'`;
  await run.type(...SERVE, command, 'kubectl run idle --image=nginx');
  const { origin } = await run.until(/^web is overloaded.* Most of its load comes from crawler/);
  expect(origin).toMatchObject({ command });
});
