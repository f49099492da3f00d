import type { ScenarioGenerator } from './steps.testing.ts';

export const permissionsScenario: ScenarioGenerator = (_random, id) => [
  { setup: true, method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: id } } },
  { method: 'GET', path: `/api/v1/namespaces/${id}/pods`, user: { name: 'alice', groups: [] } },
];
