// kubeadm's version skew policy. Models cmd/kubeadm/app/phases/upgrade/policy.go.
import { KubeadmError } from '../call.ts';
import { minorOf } from '../config-validation.ts';

const SEMANTIC = /^v?(\d+)\.(\d+)\.(\d+)(?:-([\w.-]+))?(?:\+[\w.-]+)?$/;
const MAX_KUBELET_SKEW = 3;

export function parseSemantic(text: string) {
  const [, major, minor, patch, preRelease = ''] = SEMANTIC.exec(text) ?? [];
  if (major === undefined) throw new KubeadmError(`could not parse ${JSON.stringify(text)} as version`);
  return { major: Number(major), minor: Number(minor), patch: Number(patch), preRelease };
}

/** Pre-releases come before their release, but have no order among themselves. */
export function isOlder(version: string, other: string): boolean {
  const [a, b] = [parseSemantic(version), parseSemantic(other)];
  const difference = a.major - b.major || a.minor - b.minor || a.patch - b.patch;
  return difference === 0 ? a.preRelease !== '' && b.preRelease === '' : difference < 0;
}

export const imageTag = (image = ''): string => /:([^:/]+)$/.exec(image.replace(/@.*/, ''))?.[1] ?? '';

interface Versions {
  readonly target: string;
  readonly cluster: string;
  readonly kubeadm: string;
  readonly kubelets: readonly string[];
  readonly allowsExperimental: boolean;
  readonly allowsReleaseCandidates: boolean;
}

/** `--force` overrides the skippable errors. */
export function skewErrors(versions: Versions): Record<'mandatory' | 'skippable', readonly string[]> {
  const target = parseSemantic(versions.target);
  const cluster = parseSemantic(versions.cluster);
  const kubeadm = parseSemantic(versions.kubeadm);
  const mandatory: string[] = [];
  const skippable: string[] = [];
  const isStable = target.preRelease === '';
  const mandatoryIfStable = isStable ? mandatory : skippable;
  const subject = `Specified version to upgrade to "${versions.target}" is`;
  if (target.minor > cluster.minor + 1)
    mandatoryIfStable.push(`${subject} too high; kubeadm can upgrade only 1 minor version at a time`);
  if (target.minor < cluster.minor - 1)
    mandatoryIfStable.push(
      `Specified version to downgrade to "${versions.target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    );
  if (target.minor > kubeadm.minor)
    mandatoryIfStable.push(
      `${subject} at least one minor release higher than the kubeadm minor release (${target.minor} > ${kubeadm.minor}). Such an upgrade is not supported`,
    );
  else if (isOlder(versions.kubeadm, versions.target))
    skippable.push(
      `${subject} higher than the kubeadm version "${versions.kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    );
  if (kubeadm.major > target.major || kubeadm.minor > target.minor)
    skippable.push(
      `Kubeadm version ${versions.kubeadm} can only be used to upgrade to Kubernetes version ${kubeadm.major}.${kubeadm.minor}`,
    );
  const isAllowedCandidate = target.preRelease.startsWith('rc') && versions.allowsReleaseCandidates;
  if (!isStable && !versions.allowsExperimental && !isAllowedCandidate)
    skippable.push(
      `${subject} an unstable version and such upgrades weren't allowed via setting the --allow-*-upgrades flags`,
    );
  const invalid = versions.kubelets.find((version) => !SEMANTIC.test(version));
  const tooOld = [...new Set(versions.kubelets)].filter(
    (version) => target.minor > minorOf(version) + MAX_KUBELET_SKEW,
  );
  if (invalid !== undefined) skippable.push(`couldn't parse kubelet version ${invalid}`);
  else if (tooOld.length > 0)
    skippable.push(
      `There are kubelets in this cluster that are too old that have these versions [${tooOld.join(' ')}]`,
    );
  return { mandatory, skippable };
}
