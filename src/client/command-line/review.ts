// Decides about settings that are not plainly simulated: the component stops, or it warns and starts.
import { imageRelease, packageRelease, type KubernetesRelease } from '../../api/releases.ts';
import { quote } from '../../api/status.ts';
import { DurationError, parseDuration } from '../../lib/duration.ts';
import type { Env } from '../../sim/env.ts';
import { logText } from '../klog.ts';
import { reviewGates } from './feature-gates.ts';
import { knownFlags } from './known-flags.ts';
import { missingFile } from './missing-file.ts';
import { hasType, isSimulated, klog, reportIgnored, type Setting, type Settings } from './settings.ts';

export { readYaml } from '../../lib/yaml/index.ts';

/** Returns false if the component must not start. It has then printed the reason. */
export function review(env: Env, settings: Settings, given: readonly Setting[], strays: readonly string[]): boolean {
  const { component, log = klog } = settings;
  const release = component === 'kubelet' ? packageRelease(env.disk, component) : imageRelease(env);
  const open = given.filter((setting) => !isSimulated(env, setting));
  const gates = open.filter(isGates).map((setting) => ({ setting, ...reviewGates(component, setting.value, release) }));
  const usage =
    unknownFlag(component, open, release) ??
    firstOf(open, wrongValue) ??
    firstOf(gates, ({ error }) => error) ??
    (strays.length === 0
      ? undefined
      : `"${component}" does not take any arguments, got [${strays.map(quote).join(' ')}]`);
  if (usage !== undefined) {
    env.print(`Error: ${usage}\n`, 'stderr');
    return false;
  }
  const failure =
    firstOf(open, (setting) => authorizationProblem(component, setting)) ?? missingFile(env, component, given);
  if (failure !== undefined) {
    if (failure.startsWith('Error creating')) logText(env, 'F', 'instance.go:232', failure);
    else log(env, 'fatal', failure);
    return false;
  }
  for (const setting of open.filter(isIgnored)) reportIgnored(env, settings, written(setting), reasonOf(setting));
  for (const gate of gates.flatMap(({ changed }) => changed)) reportIgnored(env, settings, `the feature gate ${gate}`);
  return true;
}

function firstOf<T>(items: readonly T[], problemOf: (item: T) => string | undefined): string | undefined {
  return items.map(problemOf).find((problem) => problem !== undefined);
}

const isGates = ({ name }: Setting): boolean => name === 'feature-gates' || name === 'featureGates';
const isModes = ({ name }: Setting): boolean => name === 'authorization-mode' || name === 'authorization.mode';

function isIgnored(setting: Setting): boolean {
  const { rule, value } = setting;
  return (
    !isGates(setting) &&
    !(isModes(setting) && rule !== undefined) &&
    (rule === undefined || rule.values?.includes(value) === false)
  );
}

function written({ origin, name, value }: Setting): string {
  return origin === 'flag' ? `--${name}=${value}` : `"${name}: ${value}" in its configuration file`;
}

function reasonOf({ rule }: Setting): string | undefined {
  const [value = ''] = rule?.values ?? [];
  return value === '' ? undefined : `Kubarium simulates only the value ${value}.`;
}

/** Without the list of a component's flags, a wrong name gives only a warning. */
function unknownFlag(component: string, settings: readonly Setting[], release: KubernetesRelease): string | undefined {
  const known = knownFlags(component, release);
  const unknown = settings.find(
    ({ origin, name, rule }) => origin === 'flag' && rule === undefined && known?.includes(name) === false,
  );
  if (unknown === undefined) return undefined;
  if (component === 'etcd') return `flag provided but not defined: -${unknown.name}`;
  return `${component === 'kubelet' ? 'failed to parse kubelet flag: ' : ''}unknown flag: --${unknown.name}`;
}

function wrongValue({ origin, name, value, rule }: Setting): string | undefined {
  if (rule === undefined || hasType(value, rule.type)) return undefined;
  const where =
    origin === 'flag' ? `argument ${quote(value)} for "--${name}" flag` : `value ${quote(value)} for field "${name}"`;
  return `invalid ${where}: ${typeProblem(value, rule.type)}`;
}

function typeProblem(value: string, type: string): string {
  const syntax = (parser: string): string => `strconv.${parser}: parsing ${quote(value)}: invalid syntax`;
  switch (type) {
    case 'bool':
      return syntax('ParseBool');
    case 'count':
    case 'int':
      if (/^[-+]?\d{16,}$/.test(value)) return 'Kubarium simulates only numbers of up to 15 digits';
      return hasType(value, 'int') ? 'Kubarium simulates only numbers above 0' : syntax('ParseInt');
    case 'float':
    case 'rate':
      return hasType(value, 'float') ? 'Kubarium simulates only numbers above 0' : syntax('ParseFloat');
    case 'duration':
    case 'period':
      return durationProblem(value) ?? 'Kubarium simulates only durations of 1ms and more';
    case 'ports':
      return `unable to parse port range: ${value}`;
    default:
      if (value.includes(':')) return 'Kubarium does not simulate IPv6';
      return type === 'ip' ? `failed to parse IP: ${quote(value)}` : `invalid CIDR address: ${value}`;
  }
}

function durationProblem(value: string): string | undefined {
  try {
    parseDuration(value);
    return undefined;
  } catch (error) {
    if (error instanceof DurationError) return error.message;
    throw error;
  }
}

const SIMULATED_MODES = ['AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC'];
const OTHER_MODES = ['ABAC', 'Webhook'];

/** A warning is not enough here, because the server would allow what the user has forbidden. */
function authorizationProblem(component: string, setting: Setting): string | undefined {
  const { name, value } = setting;
  if (component === 'kubelet' && isModes(setting)) return `failed to run Kubelet: unknown authorization mode ${value}`;
  if (component !== 'kube-apiserver') return undefined;
  const advice = `Use --authorization-mode with ${SIMULATED_MODES.join(', ')}.`;
  if (name === 'authorization-config') return `Kubarium does not simulate --authorization-config. ${advice}`;
  if (!isModes(setting)) return undefined;
  const modes = value.split(',');
  const unknown = modes.find((mode) => !SIMULATED_MODES.includes(mode) && !OTHER_MODES.includes(mode));
  if (unknown !== undefined) return `authorization-mode "${unknown}" is not a valid mode`;
  if (new Set(modes).size < modes.length)
    return `authorization-mode [${modes.map(quote).join(' ')}] has mode specified more than once`;
  const other = modes.find((mode) => OTHER_MODES.includes(mode));
  return other === undefined ? undefined : `Kubarium does not simulate the authorization mode ${other}. ${advice}`;
}
