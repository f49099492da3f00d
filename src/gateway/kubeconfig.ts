import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { GatewayPki } from '../api/protocols/page-gateway.ts';
import { kubeConfigText } from '../client/kube-config.ts';

/** The administrator's kubeconfig for real clients. Its names differ from those of real clusters, because users merge such files. */
export function kubeconfigOf(server: string, { ca, admin }: GatewayPki): string {
  return kubeConfigText({ cluster: 'kubarium', server, authority: ca, user: 'kubernetes-admin', credentials: admin });
}

/** Only its owner may read the file, because it holds the administrator's key. An existing file is replaced, never written to. */
export function writeKubeconfig(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  const draft = `${file}.${process.pid}`;
  rmSync(draft, { force: true });
  writeFileSync(draft, text, { mode: 0o600, flag: 'wx' });
  renameSync(draft, file);
}

/** The line that makes the user's shell use this file. Windows has PowerShell. */
export function kubeconfigCommand(file: string): string {
  return process.platform === 'win32' ? `$env:KUBECONFIG = ${quotePath(file)}` : `export KUBECONFIG=${quotePath(file)}`;
}

/** A path as one word of the user's shell. */
export function quotePath(path: string): string {
  if (process.platform === 'win32') return `'${path.replaceAll("'", "''")}'`;
  return /^[\w/.+-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
}
