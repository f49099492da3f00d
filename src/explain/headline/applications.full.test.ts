import { beforeAll, describe, expect, it } from 'vitest';
import type { Service } from '../../api/types.gen.ts';
import { must } from '../../lib/assert.ts';
import { SECOND } from '../../sim/env.ts';
import { podSpec, Watched, workload } from './watched.testing.ts';

describe('the headline of applications', () => {
  let run: Watched;
  const firstPod = (app: string): string => `$(kubectl get pods -l app=${app} -o name | head -1)`;
  const count = (kind: string): number => run.model.history.notices.items.filter((one) => one.kind === kind).length;

  beforeAll(async () => {
    run = await Watched.boot({ controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: true });
    const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 };
    await run.apply(workload('Deployment', 'shop', podSpec({ image: 'nginx:1.27', readinessProbe }), { replicas: 3 }));
    await run.until(/^All is well\. The cluster has 1 node and 3 Ready Pods\.$/);
  }, 120_000);

  it('tells that a load balancer gets its address', async () => {
    await run.type('kubectl expose deployment shop --port=80 --type=LoadBalancer');
    await run.until(/^Service shop has no external IP yet\. It is waiting for the cloud/);
    await run.until(/^Service shop now has the external address 203\.0\.113\.100\./);
    await run.until(/^All is well\. Load balancer 203\.0\.113\.100 forwards to 3 Pods behind Service shop\./);
    await run.type(`kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'`);
  });

  it('tells that a deleted pod is replaced, and keeps the news for ten seconds', async () => {
    await run.type(`kubectl delete --wait=false ${firstPod('shop')}`);
    await run.until(/^Pod shop-\S+ was deleted, and its ReplicaSet replaced it\. The new Pod \S+ is starting/);
    await run.until(/The new Pod shop-\S+ is Ready on worker-1\.$/);
    await run.cluster.runFor(7 * SECOND);
    expect(run.headline.topic).toBe('pod-replaced');
    await run.type('kubectl delete pods -l app=shop --wait=false');
    await run.until(/^3 shop Pods were deleted, and their ReplicaSet replaced them\. 3 of the 3 new Pods are Ready/);
    await run.until(/^All is well/);
  });

  it('takes scaling for no replacement', async () => {
    const before = count('pod-replaced');
    await run.type(
      'kubectl scale deployment shop --replicas=2',
      'sleep 3',
      'kubectl scale deployment shop --replicas=3',
    );
    await run.until(/^All is well.* 3 Ready Pods\.$/);
    expect(count('pod-replaced')).toBe(before);
  });

  it('tells of a rollout, a broken image and a rollback', async () => {
    await run.type('kubectl set image deployment/shop main=nginx:1.28');
    await run.until(
      /^shop is rolling out nginx:1\.28, a few Pods at a time\. 1 of 3 new Pods are Ready\. Service shop is sending requests to both versions\./,
    );
    await run.until(/^shop has rolled out nginx:1\.28\. All 3 Pods are Ready\./);
    await run.type('kubectl set image deployment/shop main=nginx:1.27-typo');
    await run.until(/^The rollout of shop is stuck: .*nginx:1\.27-typo.* 3 old Pods are still serving\./);
    await run.type('kubectl rollout undo deployment/shop');
    await run.until(/^shop has rolled back to nginx:1\.28\./);
    await run.cluster.runFor(5 * SECOND);
  });

  it('tells of a pod that is not Ready, and of a selector that matches nothing', async () => {
    await run.type(`kubectl exec ${firstPod('shop')} -- rm /usr/share/nginx/html/index.html`);
    await run.until(/^Pod \S+ is running but not Ready\. Service shop routes only to the 2 Ready Pods\./);
    await run.type('kubectl set selector service shop app=shpo');
    await run.until(/^Service shop has no endpoints: its selector app=shpo matches no Pods\./);
    await run.type('kubectl set selector service shop app=shop', `kubectl delete ${firstPod('shop')}`);
    await run.until(/^All is well/);
  });

  it('tells of dropped calls and of DNS', async () => {
    await run.type(`kubectl run till --image=busybox -- sh -c 'while true; do wget -T 2 -qO- shop; sleep 1; done'`);
    const spec = { podSelector: { matchLabels: { app: 'shop' } } };
    await run.apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec });
    await run.until(/^A NetworkPolicy is blocking traffic from till to shop\. No rule in policy closed allows it/);
    await run.type('kubectl delete networkpolicy closed');
    await run.until(/^All is well/, 2);
    await run.type(`kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`);
    await run.apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec });
    await run.until(/No rule in policy closed allows it on the Service's target port 81/);
    await run.type(`kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`);
    await run.type('kubectl delete networkpolicy closed');
    await run.until(/^All is well/);
    await run.type('kubectl -n kube-system scale deployment coredns --replicas=0');
    await run.until(/^DNS is down/);
    await run.type('kubectl -n kube-system scale deployment coredns --replicas=1', 'kubectl delete pod till --now');
    await run.until(/^Pod till was deleted\. No controller owned it, so nothing will recreate it\./);
  });

  it("doesn't say that a Pod is gone for good after a command has replaced it", async () => {
    await run.type('kubectl run lone --image=lone:1');
    await run.until(/lone.*image|image.*lone/);
    await run.type('kubectl get pod lone -o yaml | sed s/lone:1/nginx/ | kubectl replace --force -f -');
    await run.cluster.runFor(3 * SECOND);
    expect(run.text).not.toContain('nothing will recreate it');
    await run.type('kubectl delete pod lone --now');
    await run.until(/^Pod lone was deleted/);
  });

  it('counts down to the next run of a CronJob, and tells the progress of its Job', async () => {
    const pod = podSpec({ image: 'busybox', command: ['sleep', '2'] }, { restartPolicy: 'Never' });
    const spec = { schedule: '* * * * *', jobTemplate: { spec: { completions: 2, template: { spec: pod } } } };
    await run.apply({ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'report' }, spec });
    const { next } = await run.until(/^CronJob report is waiting .* The next Job starts in \d:\d\d\.$/);
    const before = count('job-started');
    await run.comes(must(next), () => count('job-started') > before);
    await run.until(
      /^Job report-\d+ has 1 of 2 completions and 1 active Pod\. CronJob report starts its next Job in 0:5\d/,
    );
    await run.until(/^Job report-\d+ is complete: 2 Pods succeeded\. The next Job starts in 0:\d\d\.$/);
    await run.type('kubectl delete cronjob report');
  });

  it('counts down to the next start in a crash loop', async () => {
    await run.apply(
      workload('Deployment', 'bad', podSpec({ image: 'busybox', command: ['sh', '-c', 'sleep 1; exit 3'] })),
    );
    const { next } = await run.until(/^Pod \S+ keeps crashing\. The kubelet will retry in .* exited with code 3/, 60);
    const started = run.cluster.view.podsStarted;
    await run.comes(must(next), () => run.cluster.view.podsStarted > started);
    await run.type('kubectl delete deployment bad');
  });

  it('tells of a drain, its budget and Pending pods', async () => {
    await run.type('kubectl create pdb shop --selector=app=shop --min-available=3', 'kubectl cordon worker-1');
    await run.until(/^worker-1 is cordoned/);
    await run.cluster.type('kubectl drain worker-1 --pod-selector=app=shop --timeout=3s');
    await run.until(/^The drain of worker-1 is blocked\. A PodDisruptionBudget protects 3 Pods of shop/);
    await run.type('kubectl delete pdb shop', 'kubectl drain worker-1 --pod-selector=app=shop');
    await run.until(/^3 shop Pods are Pending\. No node fits\. 1 node: unschedulable \(cordoned\)/);
    await run.type('kubectl uncordon worker-1');
  });

  it('tells of an Ingress that routes, and that answers 503', async () => {
    await run.type('kubectl create ingress shop --class=nginx --rule=/*=shop:80');
    await run.until(/^Ingress shop has no ingress controller/);
    await run.type('kubectl apply -f ingress-nginx.yaml');
    await run.until(/^Ingress shop routes \/ to shop\./, 90);
    await run.type('kubectl scale deployment shop --replicas=0', 'sleep 5');
    const { view } = run.cluster;
    const port = view.get<Service>('/registry/services/specs/ingress-nginx/ingress-nginx-controller')?.spec.ports?.[0];
    await run.cluster.visit(`http://10.0.0.21:${port?.nodePort ?? 0}/`);
    await run.until(/^Ingress shop is returning 503 for \/: Service shop has no Ready Pods\./);
    await run.type('kubectl delete ingress,service,deployment shop');
  });

  it('tells why the autoscaler scales up and down', async () => {
    const command = ['sh', '-c', 'timeout 45 sh -c "while true; do :; done"; sleep 3600'];
    await run.apply(
      workload('Deployment', 'busy', podSpec({ image: 'busybox', command, resources: { requests: { cpu: '100m' } } })),
    );
    await run.type(
      'kubectl autoscale deployment busy --cpu=50% --max=2',
      `kubectl patch hpa busy -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'`,
    );
    await run.until(
      /^The autoscaler scaled busy up from 1 to 2 replicas\. The Pods are using \d+% .* target is 50%\./,
      90,
    );
    await run.until(/^The autoscaler is still holding busy at 2 replicas\..* low for 30 s\./, 120);
    await run.until(/^The autoscaler scaled busy down from 2 to 1 replica\./, 46);
  });
});
