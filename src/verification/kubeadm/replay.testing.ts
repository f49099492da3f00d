// Replays transcripts of the real kubeadm on bare machines. README.md describes their format.
import { readFileSync } from 'node:fs';
import { Cluster } from '../../cluster/cluster.ts';
import type { Topology } from '../../cluster/topology.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { normalDiff } from '../../lib/unified-diff.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';

/** A known difference from the real cluster. Its patterns see normalized lines, and the exit code as a last line, `[exit 1]`. */
export interface Difference {
  readonly reason: string;
  /** Text in the command line, which starts with `[cp-1]$`. Default: any command. */
  readonly command?: string;
  /** Lines that only the real cluster prints. */
  readonly real?: RegExp;
  /** Lines that only Kubarium prints. */
  readonly ours?: RegExp;
  /** Changes the command before it is typed. */
  readonly replace?: readonly [string | RegExp, string];
  /** Lines that may come in any order. */
  readonly unordered?: RegExp;
  readonly skip?: boolean;
}

/** These apply to every transcript. */
const COMMON: readonly Difference[] = [
  { reason: 'The recording computer had cgroups v1.', real: /cgroups? v1 support/ },
  { reason: "Control plane machines have the cloud's credentials.", ours: /^cloud\.conf$|\/cloud\.conf$/ },
];

const STEP = /^(\[(?:\w+@)?([\w-]+)\]([$~&]) (.*))\n([^]*?)^\[exit (\d+), (\d+) s\]$/gm;
const PRINTED = {
  TOKEN: /--token (\w{6}\.\w{16})/,
  HASH: /-hash (sha256:\w{64})/,
  KEY: /(?:certificate key:\n|--certificate-key )(\w{64})/,
};

/** The recording machines' own commands. */
const FUNCTIONS = String.raw`
await() { timeout $1 bash -c "until $2; do sleep 1; done" > /dev/null 2>&1; }
containers() { crictl ps -a | awk 'NR > 1 { print $(NF-1), $(NF-5) }' | sort | grep . || echo no containers; }
use() { v=$1; shift; url=https://pkgs.k8s.io/core:/stable:/v$(echo $v | cut -d. -f1,2)/deb; key=/etc/apt/keyrings/k8s.gpg; curl -fsSL $url/Release.key | gpg --dearmor > $key; echo "deb [signed-by=$key] $url/ /" > /etc/apt/sources.list.d/kubernetes.list; { apt-get update; for p in "$@"; do apt-get install -y --allow-downgrades "$p=$v-*"; done; } > /dev/null; }
cni_by_hand() { echo '{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "'$1'", "routes": [{"dst": "0.0.0.0/0"}]}}]}' | tee /etc/cni/net.d/10-pods.conflist; }
`
  .trim()
  .replaceAll('\n', '; ');

/** Real commands take a moment, in which the cluster moves on. */
const MAX_PAUSE = 2 * SECOND;

const VARYING: readonly (readonly [RegExp, string])[] = [
  [/\s+/g, ' '],
  [/^.*?\b([IWEF])\d{4} [\d:.]+ \d+ [\w-]+\.go:\d+\]/, '$1]'],
  [/^(\S+ (?:Running|Exited)) \S+:\S+$/, '$1'],
  [/\bv?1\.3[45]\.\d+\b/g, '<version>'],
  [/(etcd:|coredns:|containerd:\/\/)v?\d[\d.-]+/g, '$1<version>'],
  [/Debian GNU\/Linux \d+ \(\w+\) \S+/, '<system>'],
  [/(-data: )\S+/, '$1<base64>'],
  [/\b[\da-f]{64}\b/g, '<key>'],
  [/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [/\b[a-z\d]{6}\.[a-z\d]{16}\b/g, '<token>'],
  [/(bootstrap-token-|system:bootstrap:|token-id: |token-secret: |resourceVersion: ")\w+/g, '$1<id>'],
  [/apiserver-[a-z2-7]{26}/g, 'apiserver-<id>'],
  // OpenSSL 3.2 dropped these spaces.
  [/\b(CN|O) = /g, '$1='],
  [/(jws-kubeconfig-).*/, '$1<signature>'],
  [/-[b-df-hj-np-tv-xz24-9]{5,10}\b/g, '-<id>'],
  [/\d{4}-\d\d-\d\d[T-][\d:-]{8}Z?|\w{3} \d\d, \d{4} \d\d:\d\d UTC/g, '<time>'],
  [/(kubeadm-upgraded-manifests|kubeadm-kubelet-config|upgrade-health-check-)(?:\d+|-<time>)/, '$1<id>'],
  [/(healthy after )\S+/, '$1<duration>'],
  // Ages in tables, but not the settings in YAML or kubeadm's timeouts.
  [/(?<!: |up to |lameduck )(?<=^| |\()(?:\d+m)?\d+[sm](?= |$)/g, '<age>'],
];

function normalized(output: string): readonly string[] {
  const lines = output.trimEnd().split('\n');
  return lines.map((line) => {
    const indent = /^\s*(?=\S)/.exec(line)?.[0] ?? '';
    return indent + VARYING.reduce((text, [pattern, name]) => text.replace(pattern, name), line.trim());
  });
}

function changes(real: readonly string[], ours: readonly string[]): readonly (readonly ['real' | 'ours', string])[] {
  const diff = normalDiff(`${real.join('\n')}\n`, `${ours.join('\n')}\n`);
  return [...diff.matchAll(/^([<>]) (.*)$/gm)].map(([, side, line = '']) => [side === '<' ? 'real' : 'ours', line]);
}

export class BareMachines {
  readonly cluster: Cluster;
  readonly #printed = new Map<string, string>();

  constructor(topology: Partial<Topology> = {}) {
    this.cluster = new Cluster({ topology: { bare: true, controlPlanes: 1, workers: 0, ...topology } });
  }

  /** Runs a command line on a machine. Its output ends with `[exit N]`. */
  async run(host: string, command: string): Promise<string> {
    const variables = [...this.#printed].map(([name, value]) => `${name}=${value}; `).join('');
    const script = `${FUNCTIONS}; ${variables}${command.replaceAll('cni-by-hand', 'cni_by_hand')}`;
    const line = host === 'gateway' ? command : `ssh ${host} ${shellWord(script)}`;
    const output = await this.cluster.type(`${line}; echo "[exit $?]"`, 10 * MINUTE);
    for (const [name, pattern] of Object.entries(PRINTED)) {
      const value = pattern.exec(output)?.[1];
      if (value !== undefined) this.#printed.set(name, value);
    }
    return output.replace(/(?<=.)(?=\[exit \d+\]\n$)/, '\n');
  }

  /** Returns the differences that aren't declared (`-` real, `+` ours) and the declared ones that didn't occur. `versions` maps recorded versions to ours. */
  async replay(
    file: string,
    declared: readonly Difference[] = [],
    versions: Readonly<Record<string, string>> = { '1.34.3': '1.35.0' },
  ): Promise<string> {
    const recording = readFileSync(new URL(file, import.meta.url), 'utf8');
    const text = recording.replace(/\d+(?:\.\d+)+/g, (version) => versions[version] ?? version);
    const unused = new Set(declared);
    const report: string[] = [];
    for (const [, line = '', host = '', mode, recorded = '', output, code, seconds] of text.matchAll(STEP)) {
      const known = [...COMMON, ...declared].filter(({ command = '' }) => line.includes(command));
      const explains = (test: (difference: Difference) => boolean | undefined): boolean => {
        const found = known.filter(test);
        for (const difference of found) unused.delete(difference);
        return found.length > 0;
      };
      if (explains(({ skip }) => skip)) continue;
      explains(({ replace }) => replace && recorded.replace(...replace) !== recorded);
      const command = known.reduce((typed, { replace }) => (replace ? typed.replace(...replace) : typed), recorded);
      const ours = await this.run(host, command);
      await this.cluster.runFor(Math.min(Number(seconds) * SECOND, MAX_PAUSE));
      const shown = mode === '~' && ours.endsWith('[exit 0]\n') ? '[exit 0]' : ours;
      const isUnordered = (printed: string): boolean => explains(({ unordered }) => unordered?.test(printed));
      const comparable = (printed: string): readonly string[] => {
        const lines = normalized(printed);
        const sorted = lines.filter(isUnordered).sort();
        return lines.map((original) => (isUnordered(original) ? (sorted.shift() ?? '') : original));
      };
      const unexplained = changes(comparable(`${output}[exit ${code}]`), comparable(shown))
        .filter(([side, changed]) => !explains((difference) => difference[side]?.test(changed)))
        .map(([side, changed]) => `${side === 'real' ? '-' : '+'} ${changed}`);
      if (unexplained.length > 0) report.push(line, ...unexplained);
    }
    return [...report, ...[...unused].map(({ reason }) => `No longer a difference: ${reason}`)].join('\n');
  }
}
