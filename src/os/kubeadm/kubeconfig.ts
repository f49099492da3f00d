// Models cmd/kubeadm/app/cmd/kubeconfig.go.
import { signerOf } from '../../lib/x509/issue.ts';
import { nameOf } from '../../lib/x509/name.ts';
import { connectionIn, kubeConfigText } from '../../client/kube-config.ts';
import { adminConfig, durationOf, KUBERNETES, KubeadmError, type KubeadmCommand } from './call.ts';
import { issue } from './issue.ts';

const CA = `${KUBERNETES}/pki/ca`;

export const kubeconfigUser: KubeadmCommand = {
  name: 'kubeconfig user',
  about: 'Output a kubeconfig file for an additional user',
  async run(call) {
    const { task, flags } = call;
    const { disk } = task.env;
    const user = flags.get('client-name');
    if (user === undefined) throw new KubeadmError('required flag(s) "client-name" not set');
    const token = flags.get('token');
    const authority = disk.read(`${CA}.crt`);
    const signer = signerOf(authority, disk.read(`${CA}.key`));
    if (authority === undefined || signer === undefined)
      throw new KubeadmError(`couldn't load CA certificate ca: open ${CA}.key: no such file or directory`);
    const subject = nameOf(user, flags.list('org'));
    const content = { subject, alternativeNames: undefined, usages: ['client auth'] };
    const credentials =
      token === undefined ? issue(task, signer, content, durationOf(call, 'validity-period', '8760h')) : { token };
    const { server } = connectionIn(disk, adminConfig(call));
    await task.print(kubeConfigText({ server: `https://${server}`, authority, user, credentials }));
  },
};
