import { Cloud } from '../../api/protocols/cloud.ts';
import type { Settings } from '../../client/command-line/settings.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { parseDuration } from '../../lib/duration.ts';
import type { Env, Micros } from '../../sim/env.ts';

export const SETTINGS: Settings = {
  component: 'cluster-autoscaler',
  flags: `
    cloud-config:file max-graceful-termination-sec nodes scale-down-delay-after-add:duration scale-down-enabled:bool
    scale-down-unneeded-time:duration scale-down-utilization-threshold:float scan-interval:period
    cloud-provider=${Cloud.provider} v=0`,
};

/** Upstream's flags and defaults. */
export interface Options {
  /** `--nodes=1:10:workers`: the group of all machines that are not part of the control plane. */
  readonly group: { readonly name: string; readonly least: number; readonly most: number };
  readonly cloudConfig: string | undefined;
  readonly scanInterval: Micros;
  readonly scaleDownEnabled: boolean;
  readonly delayAfterAdd: Micros;
  readonly unneededTime: Micros;
  readonly utilizationThreshold: number;
  readonly maxGracefulTermination: Micros;
}

export function parseOptions(env: Env): Options {
  const flags = parseFlags(argvOf(env.args));
  const [least = '1', most = '10', name = 'workers'] = (flags.get('nodes') ?? '')
    .split(':')
    .filter((part) => part !== '');
  const duration = (flag: string, fallback: string): Micros => parseDuration(flags.get(flag) ?? fallback);
  return {
    group: { name, least: Number(least), most: Number(most) },
    cloudConfig: flags.get('cloud-config'),
    scanInterval: duration('scan-interval', '10s'),
    scaleDownEnabled: flags.bool('scale-down-enabled', true),
    delayAfterAdd: duration('scale-down-delay-after-add', '10m'),
    unneededTime: duration('scale-down-unneeded-time', '10m'),
    utilizationThreshold: Number(flags.get('scale-down-utilization-threshold') ?? '0.5'),
    maxGracefulTermination: parseDuration((flags.get('max-graceful-termination-sec') ?? '600').replace(/\d$/, '$&s')),
  };
}
