// Files as people copy them from slides and web pages.
import { beforeAll, expect, it } from 'vitest';
import { Cluster } from './cluster.ts';

const cluster = new Cluster({ topology: { controlPlanes: 1, workers: 0 } });

beforeAll(() => cluster.boot());

it.each([
  [
    'kubectl apply -f map.yaml',
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n\u00a0\u00a0name: a\n',
    /resource name may not be empty\nhint: map.yaml, line 4: a no-break space/,
  ],
  [
    'kubectl apply -f - < map.yaml',
    'apiVersion: v1\nmetadata:\n\tname: a\n',
    /found character that cannot start any token\nhint: STDIN, line 3: this line is indented with a tab/,
  ],
  [
    'cp map.yaml map.yaml.txt; kubectl apply -f map.yaml.txt',
    'apiVersion: v1\nmetadata:\n\tname: a\n',
    /\nhint: map.yaml.txt, line 3: this line is indented with a tab/,
  ],
  [
    'cp map.yaml map.json; kubectl apply -f map.json',
    '{"apiVersion": "v1",\n"kind": “ConfigMap”}\n',
    /\nhint: map.json, line 2: a curly quote/,
  ],
  [
    'docker push map.yaml',
    '```yaml\nimage: a/b:1\n```\n',
    /^docker: .*\nhint: map.yaml, line 1: this Markdown code fence/,
  ],
  [
    "scp -q map.yaml cp-1:map.yaml; ssh cp-1 'kubeadm config validate --config=map.yaml'",
    'kind: ClusterConfiguration\napiServer:\n  – name: a\n    value: b\n',
    /\nhint: map.yaml, line 3: a long dash/,
  ],
  ['docker push -q map.yaml', '# The shop\n---\nimage: a/shop:1\n---\n# The end\n', /^a\/shop:1\n$/],
  [
    'docker push map.yaml',
    '---\nimage: a/b:1\n---\nimage: a/c:1\n',
    /^docker: map.yaml: the file has 2 YAML documents.*\n$/,
  ],
  [
    'docker build -q -t curly -f map.yaml .',
    'FROM busybox\nCMD [“sleep”, “9”]\n',
    /hint: Dockerfile, line 2: a curly quote .* reading CMD as a JSON list/,
  ],
  [
    'kubectl apply -f map.yaml',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: “b”}\n',
    /^configmap\/a created\n$/,
  ],
])('%s reads %j', async (command, text, expected) => {
  await cluster.save('map.yaml', text);
  expect(await cluster.type(command)).toMatch(expected);
});
