import { describe, expect, it } from 'vitest';
import { LAPTOP_HOME } from '../../cli/terminal/home.ts';
import { createWorld } from '../../observe/model/world.ts';
import { completeLine } from './complete.ts';

describe('completion', () => {
  const world = createWorld();
  for (const name of ['web-1', 'web-2', 'redis'])
    world.objects.set(`/registry/pods/default/${name}`, {
      key: `/registry/pods/default/${name}`,
      value: '{}',
      revision: 1,
      createRevision: 1,
      version: 1,
      at: 0,
      createdAt: 0,
    });
  it('knows verbs, kinds and the names of existing objects', () => {
    expect(completeLine('kube', world)).toEqual({ insert: 'ctl ', choices: ['kubectl'] });
    expect(completeLine('kubectl desc', world).insert).toBe('ribe ');
    expect(completeLine('kubectl get deploym', world).insert).toBe('ents ');
    expect(completeLine('kubectl get pods w', world)).toEqual({ insert: 'eb-', choices: ['web-1', 'web-2'] });
    expect(completeLine('kubectl logs -n default r', world).insert).toBe('edis ');
    expect(completeLine('kubectl get pods -n other w', world).choices).toEqual([]);
  });

  const files = new Map(['web.yaml', 'base/pod.yaml', 'bad name.yaml'].map((name) => [name, '']));
  it.each([
    ['k apply -f w', 'eb.yaml '],
    ['minik', 'ube '],
    ['minikube addons enable i', 'ngress '],
    ['k3d cluster cr', 'eate '],
    ['kind create cluster --config=w', 'eb.yaml '],
    ['k apply --filename=base/', 'pod.yaml '],
    ['k apply -k b', 'ase/'],
    ['k apply -f bad', '\\ name.yaml '],
    ['k apply -f /tmp/', 'empty/'],
    ['k logs -f r', 'edis '],
    ['k -n=other logs r', ''],
    ['k exec -c app -it r', 'edis '],
    ['k create deploy x --rep', 'licas='],
    ['k get pods --rep', ''],
    ['k create secret gen', 'eric '],
    ['k run x --dry-run=c', 'lient '],
    ['k explain pod.sp', 'ec'],
    ['k explain pod.spec', '.'],
    ['k explain deploy.spec.template.spec.containers.imageP', 'ullPolicy '],
    ['k explain pod.nope.', ''],
    ['cat web.yaml | k app', 'ly '],
    ['k get pods >w', 'eb.yaml '],
  ])('completes "%s"', (line, insert) => {
    expect(completeLine(line, world, { files, place: LAPTOP_HOME, disk: ['/tmp/empty/.dir'] }).insert).toBe(insert);
  });

  it("offers a machine's own files in an ssh session", () => {
    expect(
      completeLine('sudo vi ', world, {
        files,
        place: { host: 'cp-1', cwd: '/root', home: '/root' },
        disk: ['/root/a'],
      }).choices,
    ).toEqual(['a']);
  });
});

it.each([
  ['visit ', ['http://shop/', 'stop']],
  ['visit stop ', ['all', 'http://shop/']],
  ['visit http://shop/ every ', []],
  ['visit http://shop/ every 25ms ', ['--resolve', 'retries', 'timeout', 'via']],
])('completes "%s"', (line, choices) => {
  const world = { ...createWorld(), visitors: [{ url: 'http://shop/', every: 500 }] };
  expect(completeLine(line, world).choices).toEqual(choices);
});
