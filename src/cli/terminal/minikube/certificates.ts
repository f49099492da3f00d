// The copies of the cluster's certificates on the laptop, with which guides to RBAC sign a new user's certificate.
import { parseConnection } from '../../../client/kube-config.ts';
import { ignoreExit, onNode, type Call } from './call.ts';
import { MINIKUBE_HOME } from './config.ts';

export const profileFolder = ({ profile }: Call): string => `${MINIKUBE_HOME}/profiles/${profile}`;

export async function copyAuthority(call: Pick<Call, 'task'>, controlPlane: string): Promise<void> {
  for (const name of ['ca.crt', 'ca.key']) {
    const text = await onNode(call, controlPlane, 'cat', `/etc/kubernetes/pki/${name}`).catch(ignoreExit);
    if (text === undefined) return;
    call.task.fs.makeDirectory(MINIKUBE_HOME);
    call.task.fs.write(`${MINIKUBE_HOME}/${name}`, text);
  }
}

export function copyClientPair(call: Call, kubeconfig: string): void {
  const { fs, env } = call.task;
  const { certificate = '', key = '' } = parseConnection(env.disk, kubeconfig).tls.credentials ?? {};
  fs.makeDirectory(profileFolder(call));
  fs.write(`${profileFolder(call)}/client.crt`, certificate);
  fs.write(`${profileFolder(call)}/client.key`, key);
}
