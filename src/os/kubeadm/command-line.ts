// Reads the flags of a command that declares them, as pflag does.
import { boolText } from '../../client/command-line/settings.ts';
import { parseFlags } from '../../lib/flags.ts';
import { sortBy } from '../../lib/order.ts';
import { KubeadmError, notSimulated, type Call } from './call.ts';

function declaredFlags(table: string) {
  const words = [...new Set(`${table} h,help v,v= ?rootfs= ?vmodule=`.trim().split(/\s+/))];
  return words.map((word) => {
    const [name = '', short] = word.replace(/[!?=]/g, '').split(',').reverse();
    return {
      name,
      short,
      takesValue: word.endsWith('='),
      isSimulated: !/^[!?]/.test(word),
      isRefused: word.startsWith('!'),
    };
  });
}

/** The flags that don't compete with a field of the configuration file. */
const ALLOWED_WITH_CONFIG =
  /^(?:allow-.*|config|dry-run|force|help|ignore-preflight-errors|kubeconfig|node-name|output|print-.*|skip-.*|upload-certs|v)$/;

export function readCommandLine(
  args: readonly string[],
  table: string,
): Pick<Call, 'flags'> & { readonly words: readonly string[]; readonly ignored: readonly string[] } {
  const declared = declaredFlags(table);
  const argv = [...args];
  const words: string[] = [];
  const ignored: string[] = [];
  const given: (readonly [name: string, value: string])[] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] ?? '';
    const [, long, short, attached] = /^(?:--([^=]+)|-([^-]))(?:=?(.*))?$/s.exec(word) ?? [];
    if (long === undefined && short === undefined) {
      words.push(word);
      continue;
    }
    const flag = declared.find((flag) =>
      long === undefined ? flag.short === short : flag.name === long.replaceAll('_', '-'),
    );
    if (flag === undefined)
      throw new KubeadmError(
        long === undefined ? `unknown shorthand flag: '${short}' in ${word}` : `unknown flag: --${long}`,
      );
    if (flag.isRefused) throw notSimulated(`the option --${flag.name}`);
    // `-fy` stands for `-f -y`.
    const isCombined = !flag.takesValue && /^-\w\w/.test(word);
    if (isCombined) argv.splice(at + 1, 0, `-${word.slice(2)}`);
    const value = flag.takesValue ? (attached ?? argv[++at]) : boolText(isCombined ? 'true' : (attached ?? 'true'));
    if (value === undefined) throw new KubeadmError(`flag needs an argument: ${word}`);
    if (!flag.takesValue && value !== 'true' && value !== 'false')
      throw new KubeadmError(
        `invalid argument "${value}" for "--${flag.name}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`,
      );
    if (flag.isSimulated) given.push([flag.name, value]);
    else ignored.push(flag.name);
  }
  const names = [...new Set(given.map(([name]) => name))].sort();
  const mixed = names.includes('config') ? names.filter((name) => !ALLOWED_WITH_CONFIG.test(name)) : [];
  if (mixed.length > 0) throw new KubeadmError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  return { words, ignored, flags: parseFlags(given.map(([name, value]) => `--${name}=${value}`)) };
}

export function flagsHelp(table: string): string {
  const lines = sortBy(declaredFlags(table), ({ name }) => name).map(({ name, short, takesValue, isSimulated }) => {
    const usage = `  ${short === undefined ? '   ' : `-${short},`} --${name}${takesValue ? ' string' : ''}`;
    return `${usage.padEnd(44)} ${isSimulated ? (HELP[name] ?? '') : 'Not simulated.'}`.trimEnd();
  });
  return `\nFlags:\n${lines.join('\n')}\n`;
}

const HELP: Readonly<Record<string, string>> = {
  'allow-deprecated-api': "Don't warn about v1beta3. Since v1.36.",
  'apiserver-advertise-address': "The address at which others reach this API server. Default: the machine's.",
  'apiserver-bind-port': "The API server's port. Default: 6443.",
  'apiserver-cert-extra-sans': "More names and addresses for the API server's certificate.",
  'cert-dir': 'The folder for certificates. Default: /etc/kubernetes/pki.',
  'certificate-key': 'The key that encrypts the Secret kubeadm-certs.',
  'certificate-renewal': 'Renew the certificates of the upgraded components. Default: true.',
  config: 'A kubeadm configuration file.',
  'control-plane': 'Run the control plane on this machine too.',
  'control-plane-endpoint': 'A stable name or address for all API servers, such as k8s-api:6443.',
  'discovery-token-ca-cert-hash': "The hash of the cluster CA's public key, as sha256:HEX.",
  'cri-socket': "The container runtime's socket. Default: containerd's.",
  'dry-run': 'Show what would be done, without doing it.',
  'etcd-upgrade': 'Upgrade etcd too. Default: true.',
  force: "Don't ask for confirmation. In an upgrade, also skip the version checks that aren't fatal.",
  'ignore-preflight-errors': "Checks whose errors become warnings, or 'all'.",
  'image-repository': 'The registry of the control plane images. Default: registry.k8s.io.',
  'kubernetes-version': "The control plane's version. Default: kubeadm's own.",
  'node-name': "The Node's name. Default: the hostname.",
  'pod-network-cidr': 'The range of Pod addresses. With it, every Node gets a podCIDR.',
  'service-cidr': 'The range of Service addresses. Default: 10.96.0.0/12.',
  'service-dns-domain': 'The domain of Service names. Default: cluster.local.',
  'skip-phases': 'Phases to leave out, such as addon/kube-proxy.',
  token: 'The bootstrap token, such as abcdef.0123456789abcdef.',
  'token-ttl': 'How long the token is valid, or 0 for ever. Default: 24h.',
  'upload-certs': 'Store the CAs in the Secret kubeadm-certs, for further control plane machines.',
  yes: "Don't ask for confirmation.",
};
