// What the terminal says about images that Kubarium doesn't have, and what their stand-ins do.
import { beforeAll, expect, it } from 'vitest';
import { SECOND } from '../sim/env.ts';
import { Cluster } from './cluster.ts';

const cluster = new Cluster({ topology: { controlPlanes: 1, workers: 1, controlPlaneNodes: false } });
const hintedIn = (output: string) => [...output.matchAll(/run: stand-in (\S+)$/gm)].map(([, image]) => image);

beforeAll(() => cluster.boot());

it('gives no hint for a wrong tag or a missing login', async () => {
  await cluster.save('own.yaml', 'image: ann/private:1\nlogin: {username: a, password: b}\n');
  await cluster.type('docker push own.yaml');
  await cluster.type(
    'i=0; for name in nginx:1.999 ann/private:1 ann/private:2; do kubectl run k$((++i)) --image=$name; done',
  );
  const output = await cluster.type('sleep 10; kubectl get pods');
  expect(output.match(/ErrImagePull|ImagePullBackOff/g)).toHaveLength(3);
  expect(output).not.toContain('hint');
});

it("doesn't find Bitnami's retired tags, whether or not it knows the repository", async () => {
  for (const line of [
    'docker pull bitnami/redis:7.2',
    'docker pull bitnami/rare:1',
    'echo FROM bitnami/redis:7.2 | docker build -',
  ]) {
    const output = await cluster.type(line);
    expect(output).toMatch(/not found|manifest unknown/);
    expect(hintedIn(output)).toEqual([]);
  }
  for (const image of ['bitnami/redis:latest', 'bitnamilegacy/redis:7.2'])
    expect(await cluster.type(`docker pull ${image}`)).toContain('Downloaded newer image');
});

it('gives the hint once, when the screen shows the failure', async () => {
  await cluster.type('kubectl run fir --image=quay.io/wood/fir:1; sleep 5');
  expect(await cluster.type('kubectl get pod fir 2>&1 | wc -l')).toBe('2\n');
  expect(JSON.parse(await cluster.type('kubectl get pod fir -o json'))).toMatchObject({ kind: 'Pod' });
  expect(hintedIn(await cluster.type('kubectl get pod fir'))).toEqual(['quay.io/wood/fir:1']);
  expect(await cluster.type('echo $?')).toBe('0\n');
  expect(hintedIn(await cluster.type('kubectl describe pod fir', 10 * SECOND, 2))).toEqual([]);
});

it.each([
  ['logs', 'kubectl run ash --image=wood/ash; sleep 5; kubectl logs ash', 'wood/ash:latest'],
  ['a watch', 'kubectl run oak --image=wood.example/oak:2; kubectl get pod oak -w', 'wood.example/oak:2'],
  ['a rollout', 'kubectl create deploy elm --image=wood/elm:3; kubectl rollout status deploy/elm', 'wood/elm:3'],
  ['docker pull', 'stand-in wood/yew:1; docker pull wood/yew:2', 'wood/yew:2'],
])('gives the hint for %s', async (_, line, image) => {
  expect(hintedIn(await cluster.type(line, 25 * SECOND))).toEqual([image]);
});

it('keeps the hint on a screen that watch clears', async () => {
  const output = await cluster.type('kubectl run box --image=wood/box:1; watch kubectl get pod box', 9 * SECOND);
  expect(hintedIn(output.split('\u001b[2J').at(-1) ?? '')).toEqual(['wood/box:1']);
});

it('builds on the stand-in of an unknown base image', async () => {
  await cluster.save('bog/Dockerfile', 'FROM quay.io/bog/base:4\nRUN cp /opt/bog.conf /etc/\nEXPOSE 9000\n');
  expect(hintedIn(await cluster.type('docker build -t bog:1 bog'))).toEqual(['quay.io/bog/base:4']);
  expect(await cluster.type('stand-in quay.io/bog/base:4; docker build -t bog:1 bog')).toContain('FINISHED');
  const output = await cluster.type('kubectl run bog --image=bog:1; sleep 5; kubectl get pod bog');
  expect(output).toMatch(/hint: the image bog:1 isn't in a registry/);
  expect(await cluster.type('echo FROM nginx:1.999 | docker build -')).not.toContain('hint');
});

it("takes an image's ID in place of its name", async () => {
  await cluster.type('echo FROM nginx | docker build -q -t ash -');
  expect(await cluster.type('docker tag $(docker images -q ash) ann/ash:2; docker push -q ann/ash:2')).toBe(
    'docker.io/ann/ash:2\n',
  );
  expect(await cluster.type('docker rmi sha256:$(docker images -q ash)')).toBe('Untagged: ann/ash:2\n');
});

it('pushes a pulled image under a new name', async () => {
  await cluster.type('docker pull nginx:1.27; docker tag nginx:1.27 ann/mirror:1');
  expect(await cluster.type('docker push -q ann/mirror:1')).toBe('docker.io/ann/mirror:1\n');
  await cluster.type('kubectl run mirror --image=ann/mirror:1; sleep 10');
  expect(await cluster.type('kubectl exec mirror -- nginx -v')).toContain('nginx/1.27');
});

it('says what the checks of a stand-in are worth', async () => {
  const container = { name: 'a', image: 'wood/yew:1', readinessProbe: { httpGet: { path: '/typo', port: 80 } } };
  const overrides = JSON.stringify({ spec: { containers: [container] } });
  await cluster.type(`kubectl run yew --image=wood/yew:1 --overrides='${overrides}'; sleep 30`);
  expect((await cluster.type('kubectl logs yew')).match(/The probe of \/typo passes/g)).toHaveLength(1);
  const check = (url: string) => cluster.type(`kubectl exec yew -- check-health ${url}; echo code $?`);
  expect(await check('http://absent/ping')).toMatch(/port 80 of absent.*code 1/s);
  expect(await check('https://kubernetes/ping')).toMatch(/port 443 of kubernetes: open.*code 0/s);
});

it('ends a stand-in in a Job or an init container, unless it starts a server', async () => {
  const spec = {
    initContainers: [
      { name: 'once', image: 'wood/yew:1' },
      { name: 'beside', image: 'wood/yew:1', restartPolicy: 'Always' },
    ],
  };
  await cluster.type(`kubectl run holly --image=nginx --overrides='${JSON.stringify({ spec })}'`);
  await cluster.type(
    'kubectl create job count --image=wood/yew:1; kubectl create job serve --image=wood/yew:1 -- app serve',
  );
  expect(await cluster.type('sleep 20; kubectl get jobs')).toMatch(/count +Complete.*serve +Running/s);
  expect(await cluster.type('kubectl logs job/count')).toContain('A stand-in does nothing and ends.');
  expect(await cluster.type('kubectl get pod holly')).toMatch(/2\/2 +Running +0 /);
});

it.each([
  [
    'may never be pulled',
    'vole',
    'vole --image-pull-policy=Never',
    /vole:latest is on the laptop, but not on the Pod's node/,
  ],
  ['is a new tag of a pushed one', 'ann/ash:3', 'ann/ash:3', /ann\/ash:3 isn't in a registry/],
  ['has another tag', 'mole:2', 'mole', /the laptop has mole:2, but not mole:latest/],
])('gives a hint for a built image that %s', async (_, tag, image, hint) => {
  await cluster.type(`echo FROM nginx | docker build -q -t ${tag} -`);
  const name = tag.replace(/\W/g, '-');
  expect(await cluster.type(`kubectl run ${name} --image=${image}; sleep 5; kubectl get pod ${name}`)).toMatch(hint);
});

it("makes no stand-in for the laptop's own images", async () => {
  await cluster.type('echo FROM nginx | docker build -q -t ann/early:1 -; stand-in --all');
  await cluster.type('echo FROM nginx | docker build -q -t otter:2 -t ann/otter:2 -; docker tag otter:2 ann/tagged');
  for (const image of ['ann/early:1', 'otter:2', 'otter', 'ann/otter:2', 'ann/tagged'])
    expect(await cluster.type(`docker pull ${image}`)).toContain('pull access denied');
  expect(await cluster.type('docker pull ann/otter:1')).toContain('a stand-in replaces the real program');
  const output = await cluster.type('kubectl run otter --image=otter:2; sleep 5; kubectl get pod otter');
  expect(output).toMatch(/ErrImagePull|ImagePullBackOff/);
});
