import { expect, test } from 'vitest';
import type { Ingress } from '../../../api/types.gen.ts';
import { find, rewritten, serversOf } from './configuration.ts';

type Path = readonly [path: string, type: 'Exact' | 'Prefix' | 'ImplementationSpecific', service: string];

function ingress(
  name: string,
  host: string,
  paths: readonly Path[],
  annotations: Record<string, string> = {},
): Ingress {
  const prefixed = Object.entries(annotations).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]);
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, namespace: 'default', annotations: Object.fromEntries(prefixed) },
    spec: {
      rules: [
        {
          host,
          http: {
            paths: paths.map(([path, pathType, service]) => ({
              path,
              pathType,
              backend: { service: { name: service, port: { number: 80 } } },
            })),
          },
        },
      ],
    },
  };
}

const servers = serversOf({
  ingresses: [
    ingress('shop', 'shop.example', [
      ['/', 'Prefix', 'home'],
      ['/cart', 'Prefix', 'cart'],
      ['/cart/pay', 'Exact', 'pay'],
      ['/img', 'ImplementationSpecific', 'images'],
    ]),
    ingress('api', 'api.example', [['/v1(/|$)(.*)', 'ImplementationSpecific', 'one']], { 'rewrite-target': '/$2' }),
    ingress('all', '*.wild.example', [['/', 'Prefix', 'wild']]),
    ingress('new', 'shop.example', [['/cart', 'Prefix', 'new-cart']], { canary: 'true', 'canary-weight': '20' }),
  ],
  settings: {},
  configMap: () => undefined,
  secret: () => undefined,
  service: () => undefined,
  slices: () => [],
  warn: () => undefined,
});

test.each([
  ['shop.example', '/', 'home /'],
  ['shop.example', '/cart', 'cart /cart'],
  ['shop.example', '/cart/1', 'cart /cart/1'],
  ['shop.example', '/carts', 'home /carts'],
  ['shop.example', '/cart/pay', 'pay /cart/pay'],
  ['shop.example', '/cart/pay/', 'cart /cart/pay/'],
  ['shop.example', '/imgs/a.png', 'images /imgs/a.png'],
  ['api.example', '/v1/users/7', 'one /users/7'],
  ['api.example', '/V1', 'one /'],
  ['api.example', '/v2', 'nothing'],
  ['a.wild.example', '/x', 'wild /x'],
  ['a.b.wild.example', '/x', 'nothing'],
  ['other.example', '/', 'nothing'],
])('%s%s leads to %s', (host, path, expected) => {
  const { location } = find(servers, host, path);
  const found = location === undefined ? 'nothing' : `${location.backend?.name ?? ''} ${rewritten(location, path)}`;
  expect(found.replace(/default-(.*)-80/, '$1')).toBe(expected);
});

test('a canary gets its share of a location', () => {
  const { location } = find(servers, 'shop.example', '/cart/1');
  expect(location?.canaries).toMatchObject([
    { settings: { 'canary-weight': '20' }, backend: { name: 'default-new-cart-80' } },
  ]);
});
