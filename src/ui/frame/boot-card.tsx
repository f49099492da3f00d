import { useEffect, useState, type ReactNode } from 'react';
import { defaultTopology } from '../../cluster/topology.ts';
import { machineReady } from '../../observe/model/pods.ts';
import { hasMachineStarted, isSnapshotRun } from '../../observe/store/snapshot-start.ts';
import { nodeMachines } from '../session/node-machines.ts';
import type { Started } from '../session/start-run.ts';
import { usePage, useRun, useRunState } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { openSmallerCluster } from './smaller-cluster.ts';

/** The progress of a large cluster's boot. */
export function BootCard({ started }: { readonly started: Started }): ReactNode {
  const [hasBooted, setHasBooted] = useState(false);
  useEffect(() => void started.ready.then(() => setHasBooted(true)), [started]);
  return !hasBooted && <Progress />;
}

function Progress(): ReactNode {
  const page = usePage();
  const run = useRun();
  const world = useWorld('objects');
  const machines = useRunState((state) => state.machines);
  const isPoweredOn = useRunState((state) => state.session !== undefined);
  const states = nodeMachines(machines, run.options.topology).map(({ name }) =>
    isSnapshotRun(world) && !hasMachineStarted(world, name) ? 'False' : machineReady(world, name),
  );
  const joined = states.filter((state) => state !== '').length;
  const ready = states.filter((state) => state === 'True').length;
  return (
    <section className={`${css.card} ${css.replay}`} aria-label="Starting the cluster">
      <div className={css.buttons}>
        <span>{isPoweredOn ? `Starting: ${ready} of ${states.length} nodes are Ready` : 'Preparing the machines'}</span>
        <progress
          aria-label="Boot progress"
          value={joined === 0 ? undefined : joined + ready}
          max={2 * states.length}
        />
        <button
          type="button"
          className={app.button}
          onClick={() => openSmallerCluster(page, run, defaultTopology.workers)}
        >
          {`Cancel and use ${defaultTopology.workers} workers`}
        </button>
      </div>
    </section>
  );
}
