import { emitYaml } from '../../lib/yaml/index.ts';

export const SHOP_IMAGE = 'registry.example.com/team/shop:1.0';

export const yamlStream = (...objects: readonly object[]): string =>
  objects.map((object) => emitYaml(object)).join('---\n');

export const bareObject = (apiVersion: string, kind: string, name: string, fields = {}, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...fields,
});

export const deploymentWith = (name: string, container = {}, pod = {}, spec = {}) =>
  bareObject('apps/v1', 'Deployment', name, {
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: { containers: [{ name: 'app', image: SHOP_IMAGE, ...container }], ...pod },
      },
      ...spec,
    },
  });

export const serviceWith = (name: string, port: number, spec = {}) =>
  bareObject('v1', 'Service', name, { spec: { selector: { app: name }, ports: [{ port }], ...spec } });
