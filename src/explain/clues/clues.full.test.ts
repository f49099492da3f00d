// Outages that no rule was written for. Each has a namespace of its own, so that they share one cluster.
import { beforeAll, expect, test } from 'vitest';
import { podSpec, Watched, workload } from '../headline/watched.testing.ts';
import { asked } from '../questions/asked.testing.ts';

const piped = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
const v1 = (kind: string, name: string, spec: object, metadata = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...metadata },
  spec,
});
const shell = (script: string, more = {}) => ({ image: 'busybox', command: ['sh', '-c', script], ...more });
const app = (container: object, more = {}): string => piped(workload('Deployment', 'app', podSpec(container, more)));
const claim = (more: object): string =>
  piped(
    v1('PersistentVolumeClaim', 'data', {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '2Gi' } },
      ...more,
    }),
  );
const volume = (name: string, storage: string): string =>
  piped(
    v1('PersistentVolume', name, {
      capacity: { storage },
      accessModes: ['ReadWriteOnce'],
      storageClassName: name,
      hostPath: { path: `/mnt/${name}` },
    }),
  );
const limitRange = (memory: string): string =>
  piped(v1('LimitRange', 'small', { limits: [{ type: 'Container', default: { memory } }] }));
const job = (container: object, pod: object, more = {}): string =>
  piped(workload('Job', 'app', podSpec(container, pod), more));

const mounted = (mountPath: string) => ({ volumeMounts: [{ name: 'files', mountPath }] });

const CONFIG_VOLUME = { volumes: [{ name: 'files', configMap: { name: 'conf' } }] };
const WITH_CLAIM = app({}, { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] });
const API =
  'kubectl create deployment api --image=nginx; kubectl expose deployment api --port=80; kubectl rollout status deployment/api; sleep 2';
const CLIENT = shell('while wget -qO /dev/null -T 2 http://api; do sleep 2; done; exit 1');
const SETTLE = 'kubectl rollout status deployment/app; sleep 5';
const restartPolicy = 'Never';

interface Outage {
  readonly lines: readonly string[];
  /** Default: the Deployment `app`. */
  readonly about?: string;
  readonly says: RegExp;
  /** The command to blame, or the object that `kubectl apply -f -` wrote. */
  readonly cause: string | undefined;
}

const OUTAGES: Readonly<Record<string, Outage>> = {
  'host-network': {
    lines: [API, app(CLIENT, { hostNetwork: true })],
    says: /Container main logged:\nwget: bad address 'api'\n.*hostNetwork uses its node's resolver/,
    cause: 'Deployment app',
  },
  'other-namespace': {
    lines: [app({}, { initContainers: [shell('until nslookup metrics-server; do sleep 2; done', { name: 'wait' })] })],
    says: /Init container wait is still running[^]*no Service named metrics-server\. There is one in kube-system/,
    cause: 'Deployment app',
  },
  'unready-peer': {
    lines: [
      piped(v1('Service', 'app', { clusterIP: 'None', selector: { app: 'app' } })),
      piped(
        workload(
          'StatefulSet',
          'app',
          podSpec(shell('sleep 999', { readinessProbe: { exec: { command: ['nc', '-z', 'app-0.app', '80'] } } })),
          { serviceName: 'app' },
        ),
      ),
    ],
    about: 'statefulsets',
    says: /lookup of app-0\.app found no such name\. This Pod itself wasn't Ready.*publishNotReadyAddresses/,
    cause: 'StatefulSet app',
  },
  'blocked-dns': {
    lines: [
      API,
      app(shell('sleep 999', { readinessProbe: { exec: { command: ['nslookup', 'api'] }, timeoutSeconds: 9 } })),
      piped({
        ...v1('NetworkPolicy', 'deny', { podSelector: {}, policyTypes: ['Egress'] }),
        apiVersion: 'networking.k8s.io/v1',
      }),
    ],
    says: /lookup of api got no response.*NetworkPolicy deny allows no outgoing connections/,
    cause: 'NetworkPolicy deny',
  },
  'backend-gone': {
    lines: [
      API,
      app(CLIENT),
      SETTLE,
      'kubectl scale deployment api --replicas=0',
      'kubectl set env deployment/app HARMLESS=1',
    ],
    says: /Its connection to .* failed\. Service backend-gone\/api has no ready endpoints/,
    cause: 'kubectl scale deployment api --replicas=0',
  },
  'users-own-lookup': {
    lines: [app(shell('sleep 999', { readinessProbe: { tcpSocket: { port: 80 } } }))],
    says: /^(?![^]*typo)[^]*connection refused/,
    cause: 'Deployment app',
  },
  'service-variable': {
    lines: ['kubectl create service clusterip cache --tcp=6379', app(shell('test "$CACHE_PORT" -gt 0'))],
    says: /the kubelet sets CACHE_PORT=tcp:\/\/[\d.]+:6379/,
    cause: 'kubectl create service clusterip cache --tcp=6379',
  },
  'released-volume': {
    lines: [
      volume('old', '2Gi'),
      claim({ storageClassName: 'old' }),
      'sleep 2',
      'kubectl delete pvc data',
      claim({ storageClassName: 'old' }),
      WITH_CLAIM,
    ],
    says: /PersistentVolume old doesn't fit because it is Released/,
    cause: 'kubectl delete pvc data',
  },
  'small-volume': {
    lines: [volume('tiny', '1Gi'), claim({ storageClassName: 'tiny' }), WITH_CLAIM],
    says: /PersistentVolume tiny doesn't fit because it has 1Gi while the claim requests 2Gi/,
    cause: 'PersistentVolumeClaim data',
  },
  'default-limit': {
    lines: [limitRange('200Mi'), app({ resources: { requests: { memory: '300Mi' } } })],
    says: /LimitRange small adds a memory limit of 200Mi/,
    cause: 'LimitRange small',
  },
  'default-oom': {
    lines: [
      limitRange('30Mi'),
      app({ image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '150M'] }),
    ],
    says: /exceeded its memory limit[^]*LimitRange small adds a memory limit of 30Mi/,
    cause: 'LimitRange small',
  },
  'narrowed-role': {
    lines: [
      'kubectl create role read --verb=list --resource=pods; kubectl create rolebinding read --role=read --serviceaccount=narrowed-role:default',
      app(shell('while kubectl get pods > /dev/null; do sleep 3; done; exit 1', { image: 'bitnami/kubectl' })),
      SETTLE,
      'kubectl create role read --verb=get --resource=pods --dry-run=client -o yaml | kubectl replace -f -',
    ],
    says: /cannot list resource "pods"[^]*Role read, which allows get on pods/,
    cause: 'Role read',
  },
  'job-without-pods': {
    lines: [job(shell('cat /etc/app.conf'), { restartPolicy: 'OnFailure' }, { backoffLimit: 1 })],
    about: 'jobs',
    says: /Its last Pod has been deleted\. Container main exited with code 1[^]*can't open '\/etc\/app\.conf'/,
    cause: 'Job app',
  },
  'job-waits': {
    lines: [job(shell('until nc -z db 5432; do sleep 2; done'), { restartPolicy })],
    about: 'jobs',
    says: /hasn't finished after[^]*has no Service named db/,
    cause: 'Job app',
  },
  'job-with-helper': {
    lines: [
      job({}, { restartPolicy, containers: [shell('true', { name: 'work' }), { name: 'proxy', image: 'nginx' }] }),
    ],
    about: 'jobs',
    says: /Container work has completed, but proxy is still running/,
    cause: 'Job app',
  },
  'new-settings': {
    lines: [
      app({}),
      SETTLE,
      'kubectl create configmap settings --from-literal=a=b',
      app(
        { volumeMounts: [{ name: 'settings', mountPath: '/etc/nginx' }] },
        { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
      ),
    ],
    says: /open\(\) "\/etc\/nginx\/nginx\.conf" failed/,
    cause: 'Deployment app',
  },
  'standard-once-met': {
    lines: [
      'kubectl label namespace standard-once-met pod-security.kubernetes.io/enforce=baseline',
      app({}),
      SETTLE,
      app({}, { hostPID: true }),
    ],
    says: /violates PodSecurity "baseline:latest": host namespaces/,
    cause: 'Deployment app',
  },
  'hidden-file': {
    lines: [
      "kubectl create configmap conf --from-literal=nginx.conf='events {} http { include /etc/nginx/mime.types; }'",
      app(mounted('/etc/nginx'), CONFIG_VOLUME),
    ],
    says: /The image has \/etc\/nginx\/mime\.types, but volume files \(ConfigMap conf\), mounted at \/etc\/nginx, hides it/,
    cause: 'Deployment app',
  },
  'wrong-key': {
    lines: [
      'kubectl create configmap conf --from-literal=app.yml=',
      app(shell('cat /conf/app.yaml', mounted('/conf')), CONFIG_VOLUME),
    ],
    says: /\/conf\/app\.yaml would be in volume files .* contains only app\.yml/,
    cause: 'Deployment app',
  },
  'foreign-owner': {
    lines: [
      app(shell('touch /data/x 2>/dev/null', mounted('/data')), {
        securityContext: { runAsUser: 472 },
        volumes: [{ name: 'files', hostPath: { path: '/srv/data', type: 'DirectoryOrCreate' } }],
      }),
    ],
    says: /hostPath \/srv\/data.* owned by user root and group root with mode 0755, and the process runs as user 472/,
    cause: 'Deployment app',
  },
  'read-only-root': {
    lines: [app({ securityContext: { readOnlyRootFilesystem: true } })],
    says: /\/var\/cache\/nginx\S* is in the container's own file system, and readOnlyRootFilesystem is set/,
    cause: 'Deployment app',
  },
  sidecar: {
    lines: [
      app({}, { initContainers: [shell('echo no certificate; exit 3', { name: 'proxy', restartPolicy: 'Always' })] }),
    ],
    says: /Sidecar proxy exited with code 3[^]*Sidecar proxy logged:\nno certificate/,
    cause: 'Deployment app',
  },
};

let run: Watched;

beforeAll(async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false, cloud: false });
  const enter = (name: string) =>
    run.type(`kubectl create namespace ${name}; kubectl config set-context --current --namespace=${name}`);
  await enter('stuck');
  await run.type(piped({ ...v1('ConfigMap', 'held', {}, { finalizers: ['example.com/cleanup'] }), spec: undefined }));
  await run.type('kubectl delete namespace stuck --wait=false');
  for (const [name, { lines }] of Object.entries(OUTAGES)) {
    await enter(name);
    await run.type(...lines);
  }
  await run.type('sleep 50');
  await run.cluster.type('kubectl exec -n users-own-lookup deployment/app -- nslookup typo');
});

test.each(Object.entries(OUTAGES))('%s', (name, { about = 'deployments', says, cause }) => {
  const answer = asked(run, { kind: 'object', key: `/registry/${about}/${name}/app` });
  expect([answer.says, ...(answer.details ?? [])].join('\n')).toMatch(says);
  expect(answer.origin?.objects ?? answer.origin?.command).toBe(cause);
});

test('a namespace names the object and the finalizer that it is waiting for', () => {
  const { details } = asked(run, { kind: 'object', key: '/registry/namespaces/stuck' });
  expect(details?.join('\n')).toMatch(
    /Namespace stuck stays until ConfigMap held is gone\.\nConfigMap held has the finalizer example\.com\/cleanup/,
  );
});

test('a kubelet that fails to start leads to the edit of the file in its log, not to the restart', async () => {
  const edit = `ssh worker-1 'echo "maxPods: [" | sudo tee -a /var/lib/kubelet/config.yaml'`;
  await run.type(edit, 'ssh worker-1 sudo systemctl restart kubelet', 'sleep 5');
  const { details, origin } = asked(run, { kind: 'component', host: 'worker-1', program: 'kubelet' });
  expect(details?.join()).toMatch(/kubelet logged:\n.*failed to load kubelet config file/);
  expect(origin?.command).toBe(edit);
});

test("a Pending Pod leads to the scheduler's log, and to a file that its container doesn't mount", async () => {
  run = await Watched.boot({ controlPlanes: 1, workers: 0 });
  const flag = 's#    - kube-scheduler#&\\n    - --config=/root/scheduler.yaml#';
  await run.type(
    `ssh cp-1 "touch /root/scheduler.yaml; sed -i '${flag}' /etc/kubernetes/manifests/kube-scheduler.yaml"`,
  );
  await run.type('sleep 45; kubectl run waiting --image=nginx; sleep 2');
  expect(asked(run, 'pod waiting').details?.join('\n')).toMatch(
    /kube-scheduler logged:\n.*\n\/root\/scheduler\.yaml exists on the machine, but no volumeMount/,
  );
});
