// Metrics that every component has. Models component-base/metrics.
import { imageRelease } from '../api/releases.ts';
import { versionInfo } from '../api/version.ts';
import type { MetricFamily } from '../lib/metrics-text.ts';
import { SECOND, type Env } from '../sim/env.ts';

export function componentMetrics(
  env: Pick<Env, 'args' | 'now' | 'uptime'>,
  release = imageRelease(env),
): readonly MetricFamily[] {
  const info = versionInfo(release);
  const build = {
    build_date: info.buildDate,
    compiler: info.compiler,
    git_commit: info.gitCommit,
    git_tree_state: info.gitTreeState,
    git_version: info.gitVersion,
    go_version: info.goVersion,
    major: info.major,
    minor: info.minor,
    platform: info.platform,
  };
  return [
    {
      name: 'kubernetes_build_info',
      help: "[ALPHA] A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
      type: 'gauge',
      samples: [{ labels: build, value: 1 }],
    },
    {
      name: 'process_start_time_seconds',
      help: 'Start time of the process since unix epoch in seconds.',
      type: 'gauge',
      samples: [{ value: Math.floor((env.now() - env.uptime()) / SECOND) }],
    },
  ];
}
