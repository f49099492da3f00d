import type { Env } from '../../sim/env.ts';
import { hasServiceAccount } from '../component-client.ts';
import { isDirectory, readError } from '../file-errors.ts';
import type { Setting } from './settings.ts';

/** Settings outside the tables that name a file for reading. */
const NAMES_FILE =
  /(?<!^log|^lock)(-file|File|-config|-?kubeconfig|-certificate-authority|-client-certificate|-client-key|-manifest)$/;

const STORAGE = 'Error creating leases: error creating storage factory: ';

/** The start of upstream's error by flag, in the order of upstream's checks. `PATH` stands for the file. */
const API_SERVER: Readonly<Record<string, string>> = {
  'service-account-signing-key-file': 'failed to parse service-account-issuer-key-file: ',
  'tls-cert-file': '',
  'tls-private-key-file': '',
  'client-ca-file': '',
  'requestheader-client-ca-file': '',
  'etcd-cafile': STORAGE,
  'etcd-certfile': STORAGE,
  'etcd-keyfile': STORAGE,
};

const OTHERS: Readonly<Record<string, string>> = {
  'client-ca-file': 'unable to load client CA provider: ',
  'service-account-private-key-file': 'error reading key for service account token controller: ',
  'root-ca-file': 'error parsing root-ca-file at PATH: ',
};

/** They end without a kubeconfig file. */
const CLIENTS = ['cloud-controller-manager', 'kube-controller-manager', 'kube-scheduler'];

/** Upstream's error if a setting names a file that does not exist. */
export function missingFile(env: Env, component: string, given: readonly Setting[]): string | undefined {
  const { disk } = env;
  const isInCluster = hasServiceAccount(env);
  const connection = CLIENTS.includes(component) ? connectionProblem(disk, given, isInCluster) : undefined;
  if (connection !== undefined) return connection;
  const starts = component === 'kube-apiserver' ? API_SERVER : OTHERS;
  const missing = given.filter(
    ({ name, value, rule }) =>
      (rule === undefined ? NAMES_FILE.test(name) : rule.type === 'file') &&
      value !== '' &&
      disk.read(value) === undefined,
  );
  const [first] = [...Object.keys(starts).flatMap((flag) => missing.filter(({ name }) => name === flag)), ...missing];
  if (first === undefined) return undefined;
  const { name, value } = first;
  const start = (starts[name] ?? '').replace('PATH', () => value);
  return start + (name.endsWith('kubeconfig') ? kubeconfigError(disk, value) : readError(disk, value));
}

function kubeconfigError(disk: Env['disk'], path: string): string {
  return isDirectory(disk, path)
    ? `error loading config file "${path}": ${readError(disk, path)}`
    : `stat ${path}: no such file or directory`;
}

function connectionProblem(disk: Env['disk'], given: readonly Setting[], isInCluster: boolean): string | undefined {
  const path = given.findLast(({ name }) => name === 'kubeconfig' || name === 'clientConnection.kubeconfig')?.value;
  if (path === undefined && isInCluster) return undefined;
  const text = path === undefined ? '' : disk.read(path);
  if (text === undefined) return kubeconfigError(disk, path ?? '');
  return text === '' && !given.some(({ name }) => name === 'master')
    ? 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
    : undefined;
}
