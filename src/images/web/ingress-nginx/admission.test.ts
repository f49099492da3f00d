import { expect, it } from 'vitest';
import type { Ingress } from '../../../api/types.gen.ts';
import { findRelease } from '../../../oci/releases.ts';
import { problemOf } from './admission.ts';
import { certgen } from './image.ts';

function ingress(name: string, annotation?: string, ingressClassName = 'nginx'): Ingress {
  const annotations = annotation === undefined ? {} : { [`nginx.ingress.kubernetes.io/${annotation}`]: 'true' };
  const paths = [{ path: '/', pathType: 'Prefix', backend: {} }];
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, namespace: 'default', annotations },
    spec: { ingressClassName, rules: [{ host: 'shop.example', http: { paths } }] },
  };
}

const check = (candidate: Ingress): string | undefined =>
  problemOf(candidate, {
    served: () => [ingress('shop')],
    isOwn: ({ spec }) => spec.ingressClassName === 'nginx',
    settings: () => ({}),
  });

it('refuses the host and path of another Ingress, and snippets', () => {
  expect(check(ingress('twin'))).toBe('host "shop.example" and path "/" is already defined in ingress default/shop');
  expect(check(ingress('shop', 'server-snippet'))).toContain('Snippet directives are disabled');
});

it('allows an update, a canary, and an Ingress of another class', () => {
  const candidates = [ingress('shop'), ingress('next', 'canary'), ingress('twin', undefined, 'kong')];
  expect(candidates.map(check)).toEqual([undefined, undefined, undefined]);
});

it.each([
  'v1.6.9',
  'v20231011-8b53cabe0',
  'v20221220-controller-v1.5.1-58-g787ea74b6',
  'v20230312-helm-chart-4.5.2-28-g66a760794',
])('has the tag %s of kube-webhook-certgen', (tag) => {
  expect(certgen.map((family) => findRelease(family, { tag })?.release.tags[0])).toEqual([tag, tag]);
});
