// Commands whose results differ between systems. The expected texts are those of dash, bash, BusyBox, GNU coreutils and util-linux.
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from './cluster.ts';

const cluster = new Cluster({ seed: 5, topology: { controlPlanes: 1, workers: 1 } });
const IMAGES = ['alpine', 'busybox', 'debian', 'fedora', 'httpd', 'mysql', 'nicolaka/netshoot', 'ubuntu'];

/** Runs a script with /bin/sh in a Pod, or with the login shell of the laptop or a machine. */
function run(place: string, script: string): Promise<string> {
  const quoted = `'${`{ ${script}; } 2>&1; true`.replaceAll("'", `'\\''`)}'`;
  if (place === 'laptop') return cluster.type(script);
  return cluster.type(place === 'worker-1' ? `ssh worker-1 ${quoted}` : `kubectl exec ${place} -- sh -c ${quoted}`);
}
const prints = async (place: string, script: string, output: string) => expect(await run(place, script)).toBe(output);

beforeAll(async () => {
  await cluster.boot();
  const probe = (probe: object) =>
    `--override-type=strategic --overrides='${JSON.stringify({ spec: { containers: [probe] } })}'`;
  await cluster.type(
    [
      'sleep 5',
      ...IMAGES.map((image) => `kubectl run ${image.split('/').at(-1)} --image=${image} --command -- sleep 1d`),
      `kubectl run redis --image=redis ${probe({ name: 'redis', readinessProbe: { exec: { command: ['sh', '-c', 'redis-cli ping'] }, periodSeconds: 1 } })}`,
      `kubectl run agent --image=us.gcr.io/k8s-artifacts-prod/kas-network-proxy/proxy-agent:v0.0.12 ${probe({ name: 'agent', readinessProbe: { httpGet: { port: 8134, path: '/healthz' } } })}`,
      'kubectl wait pod --all --for=condition=Ready --timeout=100s',
    ].join('; '),
  );
});

describe('echo', () => {
  const script = String.raw`echo -e 'a\tb'`;
  it.each(['debian', 'ubuntu', 'httpd', 'redis'])('is that of dash in %s', (pod) => prints(pod, script, '-e a\tb\n'));
  it.each(['alpine', 'busybox', 'fedora', 'mysql', 'netshoot', 'laptop', 'worker-1'])('has -e in %s', (place) =>
    prints(place, script, 'a\tb\n'),
  );
  it.each([
    ['debian', String.raw`echo 'a\nb \0101\101 \x41 \q'; echo -n -n x; echo 'y\cz'`, 'a\nb AA \\x41 \\q\n-n xy'],
    ['debian', String.raw`bash -c "echo 'a\nb'"; /bin/echo 'a\nb'`, 'a\\nb\na\\nb\n'],
    ['worker-1', 'sh -c "echo -e a"', '-e a\n'],
    ['laptop', "echo 'echo -e a' > plain; ./plain; sh plain", 'a\n-e a\n'],
    ['ubuntu', 'rm /bin/sh; ln -s /bin/bash /bin/sh; sh -c "echo -e a"; /bin/sh -c "echo -e b"', 'a\nb\n'],
  ])('in %s: %s', prints);
});

describe('accounts', () => {
  it.each([
    ['debian', 'id; groups; groups www-data', 'uid=0(root) gid=0(root) groups=0(root)\nroot\nwww-data : www-data\n'],
    ['redis', 'id nobody; grep -c wheel /etc/group', 'uid=65534(nobody) gid=65534(nogroup) groups=65534(nogroup)\n0\n'],
    ['worker-1', 'id -G; grep ^sudo: /etc/group; id zz', "0\nsudo:x:27:\nid: 'zz': no such user\n"],
    ['fedora', 'groups', 'root\n'],
    ['busybox', 'id', 'uid=0(root) gid=0(root) groups=0(root),10(wheel)\n'],
    ['alpine', 'groups', 'root bin daemon sys adm disk wheel floppy dialout tape video\n'],
  ])('in %s: %s', prints);
});

describe('a missing folder', () => {
  const MISSING = 'No such file or directory';
  it.each([
    ['cp a no/x', `cp: cannot create regular file 'no/x': ${MISSING}`, `cp: can't create 'no/x': ${MISSING}`],
    ['cp a no/', "cp: cannot create regular file 'no/': Not a directory", "cp: can't create 'no/': Is a directory"],
    ['cp none no/x', `cp: cannot stat 'none': ${MISSING}`, `cp: can't stat 'none': ${MISSING}`],
    ['cp -r d no/x', `cp: cannot create directory 'no/x': ${MISSING}`, `cp: can't create directory 'no/x': ${MISSING}`],
    [
      'cp a b no',
      `cp: target 'no': ${MISSING}`,
      `cp: can't create 'no/a': ${MISSING}\ncp: can't create 'no/b': ${MISSING}`,
    ],
    ['mv a no/x', `mv: cannot move 'a' to 'no/x': ${MISSING}`, `mv: can't rename 'a': ${MISSING}`],
    ['mv d no/x', `mv: cannot move 'd' to 'no/x': ${MISSING}`, `mv: can't rename 'd': ${MISSING}`],
    ['ln -s a no/x', `ln: failed to create symbolic link 'no/x': ${MISSING}`, `ln: no/x: ${MISSING}`],
    ['ln a no/x', `ln: failed to create hard link 'no/x' => 'a': ${MISSING}`, `ln: no/x: ${MISSING}`],
    [
      'install a no/x',
      `install: cannot create regular file 'no/x': ${MISSING}`,
      `install: can't create 'no/x': ${MISSING}`,
    ],
    ['touch no/x', `touch: cannot touch 'no/x': ${MISSING}`, `touch: no/x: ${MISSING}`],
    [
      'mkdir no/x',
      `mkdir: cannot create directory 'no/x': ${MISSING}`,
      `mkdir: can't create directory 'no/x': ${MISSING}`,
    ],
    ['dd if=a of=no/x', `dd: failed to open 'no/x': ${MISSING}`, `dd: can't open 'no/x': ${MISSING}`],
    ['tar cf no/x a', `tar: no/x: Cannot open: ${MISSING}`, `tar: can't open 'no/x': ${MISSING}`],
    ['echo > no/x', 'sh: cannot create no/x: Directory nonexistent', "sh: can't create no/x: nonexistent directory"],
  ])('%s', async (script, gnu, busybox) => {
    const prepared = `cd /tmp; mkdir -p d; touch a b; ${script}`;
    await prints('debian', prepared, `${gnu}\n`);
    await prints('busybox', prepared, `${busybox}\n`);
  });
  it.each([
    [
      'laptop',
      'echo 1 > a; mv a a; cat a; echo > no/x',
      `mv: 'a' and 'a' are the same file\n1\nbash: no/x: ${MISSING}\n`,
    ],
    [
      'laptop',
      'install -D -m 600 a p/q; sudo install -o root a /usr/local/bin/; stat -c %a p/q /usr/local/bin/a',
      '600\n755\n',
    ],
    ['debian', 'ln -s /tmp/a /etc/ssl/certs/a && cp /tmp/a /usr/share/doc/ && ls /usr/share/doc', 'a\n'],
  ])('in %s: %s', prints);
});

describe('a built-in program', () => {
  it('runs only under its new name after a move, for shells, exec and probes', async () => {
    await prints(
      'redis',
      'P=$(which redis-cli); mv $P $P.old; redis-cli ping; which redis-cli; redis-cli.old ping',
      'sh: redis-cli: not found\nPONG\n',
    );
    expect(await cluster.type('kubectl exec redis -- redis-cli ping')).toContain('executable file not found in $PATH');
    expect(await cluster.type('kubectl wait pod/redis --for=condition=Ready=false')).toContain('condition met');
    await prints('redis', 'mv /usr/bin/redis-cli.old /usr/bin/redis-cli; /usr/local/bin/redis-cli ping', 'PONG\n');
    expect(await cluster.type('kubectl wait pod/redis --for=condition=Ready')).toContain('condition met');
  });
  it.each([
    ['alpine', 'rm /usr/bin/wget; /usr/bin/wget; command -v wget', 'sh: /usr/bin/wget: not found\n'],
    ['alpine', 'chmod -x /bin/seq; seq 1; chmod +x /bin/seq; seq 1', 'sh: seq: Permission denied\n1\n'],
    ['alpine', 'cp /bin/rev /usr/local/bin/; rm /usr/local/bin/rev; echo ab | rev', 'ba\n'],
    ['laptop', 'rm -f /usr/local/bin/helm; which helm', '/usr/bin/helm\n'],
    [
      'worker-1',
      'mv /usr/bin/kubelet /tmp; systemctl restart kubelet; sleep 1; systemctl is-active kubelet; mv /tmp/kubelet /usr/bin; sleep 15; systemctl is-active kubelet',
      'activating\nactive\n',
    ],
  ])('in %s: %s', prints);
});

it('keeps the process IDs of a shared namespace below pid_max', async () => {
  await cluster.type(
    'kubectl debug busybox --image=busybox --target=busybox --profile=general -c d -- sleep 99; sleep 10',
  );
  const pids = (await cluster.type('kubectl exec busybox -c d -- ps')).match(/^ *\d+/gm)?.map(Number) ?? [];
  expect(new Set(pids).size).toBe(3);
  expect(Math.max(...pids)).toBeLessThan(4_194_304);
});

it('passes the User-Agent through kubectl proxy', async () => {
  await cluster.type('kubectl proxy & sleep 2');
  const url = 'localhost:8001/api/v1/namespaces/default';
  for (const get of ['curl -s', 'wget -qO-'])
    await prints('laptop', `${get} ${url} | head -2`, '{\n  "kind": "Namespace",\n');
  await prints('laptop', `curl -s -A other ${url} | wc -l`, '1\n');
});

it('runs the Konnectivity agent, whose probe passes', async () =>
  expect(await cluster.type('kubectl get pod agent')).toContain('1/1'));

describe('what is not simulated', () => {
  it.each([
    ['worker-1', 'swapon /swap.img; echo $?', /does not simulate swap.*real virtual machine.\n2\n/s],
    ['worker-1', 'mkswap /swap.img', /does not simulate swap/],
    [
      'worker-1',
      'swapoff -a && swapon -a && swapon --show && cat /proc/swaps',
      /^Filename\s+Type\s+Size\s+Used\s+Priority\n$/,
    ],
    ['worker-1', "echo '/swap.img none swap sw 0 0' >> /etc/fstab; swapon -a", /does not simulate swap/],
    ['laptop', 'minikube start --extra-config=kubelet.max-pods=40', /--extra-config. It has no effect.\n.*config.yaml/],
    ['laptop', 'minikube -p two start --nodes 3', /option --nodes.*cloud machine create.*option -p.*already running/s],
    ['laptop', 'kind create cluster --config kind.yaml', /option --config.*New cluster/s],
    ['laptop', 'psql -h localhost', /does not simulate database clients.*--image=postgres -- psql -h SERVICE/s],
    ['laptop', 'mongosh', /--image=mongo -- mongosh --host SERVICE/],
  ])('on %s: %s', async (place, script, output) => expect(await run(place, script)).toMatch(output));

  it('suggests a command for redis-cli that works', async () => {
    const hint = (await cluster.type('redis-cli ping')).trim().split('\n').at(-1) ?? '';
    await cluster.type('kubectl expose pod redis --port=6379; sleep 3');
    expect(await cluster.type(`${hint.replace('SERVICE', 'redis')} ping`)).toContain('PONG');
  });
});
