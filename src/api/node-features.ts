// Features that a Node declares in its status, and that a Pod may need. Models component-helpers/nodedeclaredfeatures.
import { hasFeature, type Feature } from './features.ts';
import type { KubernetesRelease } from './releases.ts';
import type { PodSpec } from './types.gen.ts';

const NODE_FEATURES: readonly Feature[] = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
];

export const declaredFeatures = (release: KubernetesRelease): readonly string[] =>
  NODE_FEATURES.filter((feature) => hasFeature(release, feature));

export const hasRestartAllRule = ({ initContainers = [], containers }: PodSpec): boolean =>
  [...initContainers, ...containers].some(({ restartPolicyRules = [] }) =>
    restartPolicyRules.some(({ action }) => action === 'RestartAllContainers'),
  );
