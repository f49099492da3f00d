// The configuration of admission plugins. Models apiserver/pkg/admission/config.go and pod-security-admission/admission/api.
import type { Policy } from '../../../api/pod-security/index.ts';
import { NO_POLICY, readPolicy } from '../../../api/pod-security/policy.ts';
import { quote } from '../../../api/status.ts';
import { readError } from '../../../client/file-errors.ts';
import type { Env } from '../../../sim/env.ts';
import type { ParsedYaml } from '../plain-json.ts';

export interface PodSecurityConfiguration {
  /** For namespaces without labels. */
  readonly defaults: Policy;
  readonly exemptions: {
    readonly usernames: readonly string[];
    readonly runtimeClasses: readonly string[];
    readonly namespaces: readonly string[];
  };
}

export interface AdmissionConfiguration {
  readonly podSecurity: PodSecurityConfiguration;
  /** The other plugins that the file configures. */
  readonly ignored?: readonly string[];
}

const NO_EXEMPTIONS = { usernames: [], runtimeClasses: [], namespaces: [] };

export const DEFAULT_CONFIGURATION: AdmissionConfiguration = {
  podSecurity: { defaults: NO_POLICY, exemptions: NO_EXEMPTIONS },
};

interface PluginFile {
  readonly plugins?: readonly { readonly name: string; readonly path?: string; readonly configuration?: unknown }[];
}

interface PodSecurityFile {
  readonly defaults?: Readonly<Record<string, string>>;
  readonly exemptions?: Partial<PodSecurityConfiguration['exemptions']>;
}

/** Reads the file of `--admission-control-config-file`. Returns a text if the file is wrong. */
export async function readAdmissionConfiguration(env: Env, path: string): Promise<AdmissionConfiguration | string> {
  const { parseYaml } = await env.load(() => import('../yaml.ts'));
  const read = (file: string): ParsedYaml => {
    const text = env.disk.read(file);
    return text === undefined ? { value: undefined, problem: readError(env.disk, file) } : parseYaml(text);
  };
  const besideMain = (file: string): string => (file.startsWith('/') ? file : path.replace(/[^/]*$/, () => file));
  const main = read(path);
  if (main.problem !== undefined)
    return `unable to read admission control configuration from ${quote(path)} [${main.problem}]`;
  const { plugins = [] } = (main.value ?? {}) as PluginFile;
  const { path: other = '', configuration } = plugins.find(({ name }) => name === 'PodSecurity') ?? {};
  const { value, problem } = other === '' ? { value: configuration, problem: undefined } : read(besideMain(other));
  if (problem !== undefined) return problem;
  const { defaults = {}, exemptions = {} } = (value ?? {}) as PodSecurityFile;
  const { policy, errors } = readPolicy(defaults, NO_POLICY, (key) => `defaults.${key}`);
  if (errors.length > 0) return errors.map(({ field, message }) => `${field}: ${message}`).join(', ');
  const ignored = plugins.map(({ name }) => name).filter((name) => name !== 'PodSecurity');
  return { podSecurity: { defaults: policy, exemptions: { ...NO_EXEMPTIONS, ...exemptions } }, ignored };
}
