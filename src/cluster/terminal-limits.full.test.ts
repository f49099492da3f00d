import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../sim/env.ts';
import { Cluster } from './cluster.ts';

const MEBIBYTE = 1_048_576;

/** The cluster and its terminal outlive each of these lines. */
describe('hard input in a terminal', () => {
  const cluster = new Cluster({ seed: 5, topology: { controlPlanes: 1, workers: 1 } });
  const save = (path: string, text: string) =>
    cluster.input({
      kind: 'text',
      process: 'laptop/terminal',
      text: JSON.stringify({ session: 1, kind: 'file', path, text }),
    });

  beforeAll(async () => {
    await cluster.boot();
    await cluster.runFor(6 * SECOND);
    await cluster.type(
      'kubectl run box --image=busybox -- sleep 1d; kubectl wait --for=condition=Ready pod/box --timeout=90s',
    );
  });

  // This comes first, because all programs of a thread share the loaded library.
  it('matches a selector of devices in linear time', async () => {
    const expression = `!"${'a'.repeat(40)}b".matches("^(a+)+$") && device.driver.matches("(?i:GPU)")`;
    const object = (kind: string, spec: object) => ({
      apiVersion: 'resource.k8s.io/v1',
      kind,
      metadata: { name: 'gpu' },
      spec,
    });
    const pool = { name: 'gpu', generation: 1, resourceSliceCount: 1 };
    const pod = {
      containers: [{ name: 'c', image: 'busybox' }],
      resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }],
    };
    const items = [
      object('DeviceClass', { selectors: [{ cel: { expression } }] }),
      object('ResourceSlice', { driver: 'gpu.example.com', nodeName: 'worker-1', pool, devices: [{ name: 'one' }] }),
      object('ResourceClaim', { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] } }),
      { ...object('Pod', pod), apiVersion: 'v1' },
    ];
    save('gpu.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    await cluster.type('kubectl create -f gpu.json; sleep 3');
    expect(await cluster.type('kubectl get pod gpu -o jsonpath={.spec.nodeName}')).toBe('worker-1');
  });

  it.each(['seq 1 1000000000', 'cat /dev/zero', 'yes', 'ssh cp-1 yes', 'kubectl exec box -- timeout 3 cat /dev/zero'])(
    'shows a bounded amount of %s until Ctrl-C',
    async (line) => {
      const shown = await cluster.type(line, SECOND);
      expect(shown.endsWith('^C')).toBe(true);
      expect(shown.length).toBeGreaterThan(10_000);
      expect(shown.length).toBeLessThan(1.6 * MEBIBYTE);
      expect(await cluster.type('echo alive', SECOND)).toBe('alive\n');
    },
  );

  it('shows all of a long output before the prompt', async () => {
    expect(await cluster.type('seq 100000')).toBe(Array.from({ length: 100_000 }, (_, n) => `${n + 1}\n`).join(''));
  });

  it('ends a fork bomb', async () => {
    expect(await cluster.type(':(){ :|:& };:; sleep 2')).toContain(
      "bash: Kubarium's limit of 1000 processes is exceeded\n",
    );
    expect(await cluster.type('ps | wc -l')).toMatch(/^\d\n$/);
  });

  it('refuses a bomb of aliases in kubectl and in the API server', async () => {
    const levels = Array.from({ length: 9 }, (_, n) => `  a${n + 1}: &a${n + 1} [${Array(9).fill(`*a${n}`).join()}]\n`);
    save(
      'bomb.yaml',
      `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bomb}\ndata:\n  a0: &a0 [x]\n${levels.join('')}`,
    );
    save('deep.json', `{"data":${'['.repeat(50_000)}${']'.repeat(50_000)}}`);
    expect(await cluster.type('kubectl apply -f bomb.yaml')).toContain('yaml: document contains excessive aliasing');
    await cluster.type('kubectl proxy & sleep 1');
    const post = (file: string, type: string) =>
      cluster.type(
        `curl -s -H content-type:application/${type} --data-binary @${file} 127.0.0.1:8001/api/v1/namespaces/default/configmaps`,
      );
    expect(await post('bomb.yaml', 'yaml')).toContain('document contains excessive aliasing');
    expect(await post('deep.json', 'json')).toContain('200 levels of nesting');
  });

  it('copies large and binary files from and to a pod', async () => {
    await cluster.type(
      "kubectl exec box -- sh -c 'dd if=/dev/zero of=f bs=1M count=5; head -c 999 /dev/urandom > r; md5sum r > sum'",
    );
    await cluster.type('kubectl cp box:f f; kubectl cp box:r r; kubectl cp r box:r');
    expect(await cluster.type('wc -c f r; kubectl exec box -- md5sum -c sum')).toBe('5242880 f\n999 r\nr: OK\n');
  });

  it('keeps a database running after a statement that is too deep', async () => {
    await cluster.type(
      'kubectl run db --image=postgres --env=POSTGRES_PASSWORD=x; kubectl wait --for=condition=Ready pod/db --timeout=100s; sleep 10',
    );
    const ask = (sql: string) => cluster.type(`kubectl exec db -- psql -U postgres -At -c "${sql}"`);
    expect(await ask(`SELECT ${'('.repeat(5_000)}1${')'.repeat(5_000)}`)).toContain('200 levels of nesting');
    expect(await ask(`SELECT 7 WHERE '${'a'.repeat(60)}b' NOT LIKE '${'%a'.repeat(20)}'`)).toBe('7\n');
  });

  const HARD = '(a+)+\\1$';
  it.each<[image: string, path: string, text: string]>([
    ['nginx', '/etc/nginx/conf.d', `server { location ~ "${HARD}" { return 204; } location / { return 200; } }`],
    [
      'haproxy',
      '/usr/local/etc/haproxy',
      `frontend f\n  bind :80\n  use_backend b if { path_reg ${HARD} }\nbackend b\n`,
    ],
  ])('keeps %s running after a match that is too hard', async (image, path, text) => {
    const name = `hard-${image}`;
    const data = { [image === 'nginx' ? 'default.conf' : 'haproxy.cfg']: text };
    const spec = {
      containers: [{ name, image, volumeMounts: [{ name, mountPath: path }] }],
      volumes: [{ name, configMap: { name } }],
    };
    const items = [
      { kind: 'ConfigMap', data },
      { kind: 'Pod', spec },
    ].map((item) => ({ apiVersion: 'v1', metadata: { name }, ...item }));
    save('hard.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    await cluster.type(
      `kubectl create -f hard.json; kubectl wait --for=condition=Ready pod/${name} --timeout=90s; sleep 1`,
    );
    const ip = await cluster.type(`kubectl get pod ${name} -o jsonpath={.status.podIP}`);
    expect(await cluster.type(`kubectl exec box -- wget -qO- ${ip}/${'a'.repeat(40)}b`)).toContain(' 500 ');
    expect(await cluster.type(`kubectl logs ${name}`)).toContain('steps to match a regular expression');
  });

  it('keeps CoreDNS running after a match that is too hard', async () => {
    save('Corefile', `.:53 {\nhealth\nready\nrewrite name regex (a+)+\\1$ b\n}\n`);
    await cluster.type(
      'kubectl create cm coredns -n kube-system --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -',
    );
    await cluster.type('kubectl delete pod -n kube-system -l k8s-app=kube-dns; sleep 15');
    expect(await cluster.type(`kubectl exec box -- nslookup ${'a'.repeat(40)}b.`)).toContain('SERVFAIL');
    expect(await cluster.type('kubectl logs -n kube-system -l k8s-app=kube-dns')).toContain(
      'steps to match a regular expression',
    );
  });

  it('finds sudo anywhere in a line on a machine', async () => {
    const line = 'echo $(sudo hostname); for i in 1 2; do sudo -E A=$i printenv A; done; echo "a; sudo b"';
    expect(await cluster.type(`ssh cp-1 '${line}'`)).toBe('cp-1\n1\n2\na; sudo b\n');
  });

  it.each<[image: string, command: string, limit: string]>([
    ['python', `python -c 'print("a" * 10000000000)'`, 'one text'],
    ['python', `python -c 'a = []; a.append(a); print(a)'`, 'levels'],
    ['perl', `perl -Mbignum=bpi -wle 'print bpi(99999)'`, 'digits'],
    ['php', `php -r 'function f() { f(); } f();'`, 'levels'],
    ['php', `php -r '$s = "a"; while (true) $s .= $s;'`, 'one text'],
  ])('names the limit in %s: %s', async (image, command, limit) => {
    await cluster.type(
      `kubectl run ${image} --image=${image} --command -- sleep 1d; kubectl wait --for=condition=Ready pod/${image} --timeout=100s`,
    );
    expect(await cluster.type(`kubectl exec ${image} -- ${command}`)).toMatch(
      new RegExp(`Kubarium's limit of .*${limit}`),
    );
  });
});
