import type { MinorVersion } from '../../api/releases.ts';

interface KubectlBuild {
  readonly kustomize: string;
  /** The source lines that log messages name, where they differ between versions. */
  readonly callers: Readonly<Record<'loader' | 'diff' | 'portForward', string>>;
}

export const KUBECTL_BUILDS: Readonly<Record<MinorVersion, KubectlBuild>> = {
  '1.35': {
    kustomize: 'v5.7.1',
    callers: { loader: 'loader.go:405', diff: 'diff.go:758', portForward: 'portforward.go:424' },
  },
  '1.36': {
    kustomize: 'v5.8.1',
    callers: { loader: 'loader.go:407', diff: 'diff.go:760', portForward: 'portforward.go:522' },
  },
};
