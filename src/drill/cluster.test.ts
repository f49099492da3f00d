import { expect, it } from 'vitest';
import { machinesOf } from '../cluster/machines.ts';
import { parseTopology, topologyJson } from '../cluster/topology.ts';
import { deploymentWith, yamlStream } from './application/manifests.testing.ts';
import { readApplication } from './application/read.ts';
import { newDrillRun } from './cluster.ts';

it('keeps larger workers in a saved run', async () => {
  const files = { 'a.yaml': yamlStream(deploymentWith('shop', { resources: { requests: { cpu: 6 } } })) };
  const saved = topologyJson(newDrillRun(await readApplication({ files }), 1).topology);
  const worker = machinesOf(parseTopology(saved)).hosts.find(({ role }) => role === 'worker');
  expect(JSON.stringify(worker)).toContain('--capacity-cpu=16 --capacity-memory=8Gi');
});

it.each([
  [{}, '1.35', 'v1.35.0-false', 'Kubernetes v1.35 does not know', false],
  [{ kubernetesVersion: '1.36' }, '1.36', 'v1.36.3-true', 'Kubernetes v1.36 drops', true],
] as const)('renders, validates and runs with %j', async (options, version, capabilities, warning, hasPolicy) => {
  const [apiVersion, kind] = ['admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicy'];
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
    'templates/policy.yaml': yamlStream({ apiVersion, kind, metadata: { name: 'policy' } }),
    'templates/pod.yaml': `apiVersion: v1
kind: Pod
metadata:
  name: {{ .Capabilities.KubeVersion }}-{{ .Capabilities.APIVersions.Has "${apiVersion}/${kind}" }}
spec: { schedulingGroup: { podGroupName: a }, containers: [{ name: web, image: nginx }] }`,
  };
  const application = await readApplication({ files, ...options });
  expect(application.workloads).toMatchObject([{ name: capabilities }]);
  expect(application.warnings[0]?.text).toContain(`${warning} spec.schedulingGroup`);
  expect(application.objects.some((object) => object.kind === kind)).toBe(hasPolicy);
  expect(newDrillRun(application, 1).topology.version).toBe(version);
});
