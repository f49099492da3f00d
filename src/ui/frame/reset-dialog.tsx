import { useState, type ReactNode } from 'react';
import { LATEST_VERSION, MINOR_VERSIONS } from '../../api/releases.ts';
import { defaultTopology, limits, parseTopology } from '../../cluster/topology.ts';
import { optionsOf } from '../session/options.ts';
import { useRelease } from '../session/use-release.ts';
import { usePage, useRun, useRunState, useView } from '../session/use-run.ts';
import css from '../widgets/app.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';

/** The dialog's choices. A link may ask for more. */
const OFFERED = { controlPlanes: [1, 3, 5], workers: 20 } as const;

export function ResetDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const { gitVersion } = useRelease();
  const options = run.options;
  const { machines, isEmptyStart, hasCluster } = useRunState((state) => state);
  const asksForLaptop = useView((view) => view.dialog === 'laptop');
  const [isEmpty, setEmpty] = useState(isEmptyStart || asksForLaptop);
  const workerCount = isEmptyStart ? defaultTopology.workers : machines.filter(({ role }) => role === 'worker').length;
  const before = parseTopology(
    isEmptyStart ? { version: options.topology['version'] ?? LATEST_VERSION, cloud: true } : options.topology,
  );
  // Opening an old recording isn't a choice of its version.
  const [version, setVersion] = useState<string>(options.recording ? LATEST_VERSION : before.version);
  const [etcd, setEtcd] = useState<string>(before.etcd);
  const [seed, setSeed] = useState(String(options.seed));
  const [controlPlanes, setControlPlanes] = useState(String(before.controlPlanes));
  const [workers, setWorkers] = useState(String(workerCount));
  const [zones, setZones] = useState(String(before.zones));
  const [cloud, setCloud] = useState(before.cloud);
  const [bare, setBare] = useState(before.bare);
  const [nodes, setNodes] = useState<string>(before.nodes ?? 'full');
  const light = nodes === 'light' && !bare && { nodes };
  const start = (): void => {
    try {
      const apart: Record<string, string> = etcd === 'stacked' ? {} : { etcd, etcdMembers: String(before.etcdMembers) };
      const next = optionsOf(
        Number(seed),
        isEmpty
          ? { version, empty: true }
          : {
              version,
              controlPlanes: Number(controlPlanes),
              workers: Number(workers),
              zones: Number(zones),
              cloud,
              bare,
              ...light,
              ...(etcd === 'stacked' ? {} : { etcd, etcdMembers: before.etcdMembers }),
            },
        page.hasGateway,
      );
      const size = { controlPlanes, workers, zones, cloud: String(cloud), ...apart, ...(bare && { bare: 'true' }) };
      const address = new URLSearchParams({ seed, version, ...(isEmpty ? { empty: 'true' } : { ...size, ...light }) });
      history.replaceState(null, '', `#${address.toString()}`);
      closeDialog(run);
      void page.open(next);
    } catch (error) {
      complain(run, error);
    }
  };
  return (
    <Modal title="New cluster">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          start();
        }}
      >
        <p>{`This replaces the current ${hasCluster ? `${gitVersion} cluster` : 'run'}. If you worked on it, you'll find it under “Saved runs”.`}</p>
        <label>
          Only a laptop
          <input type="checkbox" checked={isEmpty} onChange={(event) => setEmpty(event.target.checked)} />
        </label>
        {isEmpty && <p>You’ll create the cluster yourself, with minikube, kind or k3d.</p>}
        <label title="To practise an upgrade, start with an older version.">
          Kubernetes version
          <select value={version} onChange={(event) => setVersion(event.target.value)}>
            {MINOR_VERSIONS.toReversed().map((minor) => (
              <option key={minor} value={minor}>
                {minor}
              </option>
            ))}
          </select>
        </label>
        <div hidden={isEmpty}>
          <label>
            Control-plane machines
            <select value={controlPlanes} onChange={(event) => setControlPlanes(event.target.value)}>
              {[...new Set([...OFFERED.controlPlanes, before.controlPlanes])].map((number) => (
                <option key={number} value={number}>
                  {number}
                </option>
              ))}
            </select>
          </label>
          <label>
            etcd
            <select value={etcd} onChange={(event) => setEtcd(event.target.value)}>
              <option value="stacked">with the control plane</option>
              <option value="external">
                on {before.etcdMembers} other {before.etcdMembers === 1 ? 'machine' : 'machines'}
              </option>
            </select>
          </label>
          <label>
            Workers
            <input
              type="number"
              min={limits.workers.least}
              max={Math.max(OFFERED.workers, workerCount)}
              required
              value={workers}
              onChange={(event) => setWorkers(event.target.value)}
            />
          </label>
          <label
            title={
              bare
                ? 'Bare machines are always full.'
                : 'Light workers report their Pods as Ready, but run nothing in them.'
            }
          >
            Nodes
            <select value={bare ? 'full' : nodes} disabled={bare} onChange={(event) => setNodes(event.target.value)}>
              <option value="full">full: with containers</option>
              <option value="light">light: no containers</option>
            </select>
          </label>
          <label>
            Zones
            <select value={zones} onChange={(event) => setZones(event.target.value)}>
              {limits.zones.map((number) => (
                <option key={number} value={number}>
                  {number}
                </option>
              ))}
            </select>
          </label>
          <label title="Without a cloud provider, LoadBalancer Services stay pending and you can't add machines.">
            Cloud provider
            <input type="checkbox" checked={cloud} onChange={(event) => setCloud(event.target.checked)} />
          </label>
          <label title="The machines have containerd, a kubelet and kubeadm, and you create the cluster yourself.">
            Bare machines, for kubeadm
            <input type="checkbox" checked={bare} onChange={(event) => setBare(event.target.checked)} />
          </label>
        </div>
        <label title="The same seed, machines and actions always produce the same run.">
          Seed
          <input
            type="number"
            min={0}
            max={999_999_999}
            required
            value={seed}
            onChange={(event) => setSeed(event.target.value)}
          />
        </label>
        <div className={css.row}>
          <button type="button" className={css.button} onClick={() => run.view.getState().set({ dialog: 'saved' })}>
            Saved runs
          </button>
          <button type="button" className={css.button} onClick={() => closeDialog(run)}>
            Cancel
          </button>
          <button type="submit" className={`${css.button} ${css.main}`}>
            Start
          </button>
        </div>
      </form>
    </Modal>
  );
}
