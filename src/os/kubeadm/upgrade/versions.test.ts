import { expect, it } from 'vitest';
import { skewErrors } from './versions.ts';

const USUAL = {
  target: 'v1.36.3',
  cluster: 'v1.35.0',
  kubeadm: 'v1.36.3',
  kubelets: ['v1.35.0'],
  allowsExperimental: false,
  allowsReleaseCandidates: false,
};

it.each([
  [{ kubelets: ['v1.33.0', 'v1.37.0'] }, [], []],
  [{ kubelets: ['v1.32.0'] }, [], ['too old']],
  [{ kubelets: [''] }, [], ["couldn't parse kubelet version"]],
  [{ target: 'v1.35.0' }, [], ['can only be used to upgrade to Kubernetes version 1.36']],
  [{ target: 'v1.36.10' }, [], ['Upgrade kubeadm first']],
  [{ target: 'v1.37.0' }, ['too high', '(37 > 36)'], []],
  [{ target: 'v1.37.0-beta.0', allowsExperimental: true }, [], ['too high', '(37 > 36)']],
  [{ cluster: 'v1.38.0' }, ['too low'], []],
  [{ target: 'v1.36.3-rc.1', allowsReleaseCandidates: true }, [], []],
  [{ target: 'v1.36.3-beta.1', allowsReleaseCandidates: true }, [], ['unstable']],
])('checks the version skew of %j', (changes, mandatory, skippable) => {
  const containing = (texts: readonly string[]) => texts.map((text) => expect.stringContaining(text));
  expect(skewErrors({ ...USUAL, ...changes })).toEqual({
    mandatory: containing(mandatory),
    skippable: containing(skippable),
  });
});
