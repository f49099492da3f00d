// Every simulated difference between releases. Other code asks `hasFeature` and never compares versions.
import { RELEASES, type KubernetesRelease, type MinorVersion } from './releases.ts';

/** The first version with each behaviour. It has the name of upstream's feature gate, if there is one. */
const FEATURES = {
  // Admission
  MutatingAdmissionPolicy: '1.36',

  // The API
  StrictIPCIDRValidation: '1.36',

  // Nodes and controllers
  GitRepoVolumeRemoved: '1.36',

  // kubectl and Helm

  // kubeadm
  // kube-controller-manager's manifest no longer mounts the FlexVolume folder.
  KubeadmFlexVolumeRemoved: '1.36',
} as const satisfies Record<string, MinorVersion>;

export type Feature = keyof typeof FEATURES;

export const hasFeature = (release: KubernetesRelease, feature: Feature): boolean =>
  release.minor >= RELEASES[FEATURES[feature]].minor;
