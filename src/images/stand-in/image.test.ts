import { expect, it } from 'vitest';
import { standIns } from './image.ts';

it.each([
  'quay.io/jetstack/cert-manager-cainjector',
  'quay.io/jetstack/cert-manager-controller',
  'quay.io/jetstack/cert-manager-webhook',
  'quay.io/jetstack/cert-manager-startupapicheck',
  'quay.io/argoproj/argo-rollouts',
  'ghcr.io/fluxcd/helm-controller',
  'ghcr.io/fluxcd/source-controller',
  'ghcr.io/kedacore/keda-admission-webhooks',
  'ghcr.io/kyverno/kyverno',
  'ghcr.io/kyverno/reports-controller',
])('%s starts in a pod that has runAsNonRoot and names no user', (name) => {
  expect(standIns.find(({ repository }) => repository === name)?.config.user).toMatch(/^[1-9]\d*$/);
});
