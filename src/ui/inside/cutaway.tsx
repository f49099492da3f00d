import { useEffect, useRef, type ReactNode } from 'react';
import { CUTAWAY_NAMES, type CutawayName } from '../../observe/model/cutaways.ts';
import { partState, type PartName } from '../../observe/selectors/installed-parts.ts';
import { ComponentIcon } from '../base/icons.tsx';
import { Consequence } from '../machines/consequence.tsx';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import { Boundary, late, type Late } from '../widgets/boundary.tsx';
import { TabList } from '../widgets/tab-list.tsx';
import { Unveiled } from '../widgets/unveiled.tsx';
import { leaveCutaway, lookInside, PROGRAMS } from './open.ts';
import css from './parts/frame.module.css';

const VIEWS: Readonly<Record<CutawayName, { tab: ReactNode; title: string; View: Late<object> }>> = {
  apiserver: {
    tab: (
      <span>
        API <span className={css.wide}>server</span>
      </span>
    ),
    title: 'Inside the API server',
    View: late(async () => (await import('./apiserver/view.tsx')).ApiServerView),
  },
  etcd: { tab: 'etcd', title: 'Inside etcd', View: late(async () => (await import('./etcd/view.tsx')).EtcdView) },
  controllers: {
    tab: 'Controllers',
    title: 'Inside the controllers',
    View: late(async () => (await import('./controllers/view.tsx')).ControllersView),
  },
  node: { tab: 'Node', title: 'Inside a node', View: late(async () => (await import('./node/view.tsx')).NodeView) },
  runtime: {
    tab: 'Runtime',
    title: 'Inside the container runtime',
    View: late(async () => (await import('./runtime/view.tsx')).RuntimeView),
  },
  network: {
    tab: 'Network',
    title: 'Inside the network',
    View: late(async () => (await import('./network/view.tsx')).NetworkView),
  },
  scheduler: {
    tab: 'Scheduler',
    title: 'Inside the scheduler',
    View: late(async () => (await import('./scheduler/view.tsx')).SchedulerView),
  },
};

export const preloadView = (name: CutawayName): Promise<void> => VIEWS[name].View.preload();

/** Without this part, a view has nothing to show. */
const NEEDS: Readonly<Record<CutawayName, PartName>> = {
  apiserver: 'kube-apiserver',
  etcd: 'etcd',
  controllers: 'kube-controller-manager',
  node: 'kubelet',
  runtime: 'kubelet',
  network: 'kubelet',
  scheduler: 'kube-scheduler',
};

const TABS = CUTAWAY_NAMES.map((value) => ({
  value,
  children: (
    <>
      <ComponentIcon program={PROGRAMS[value]} />
      {VIEWS[value].tab}
    </>
  ),
}));

/** One component from the inside, in place of the map. */
export function Cutaway({ name }: { readonly name: CutawayName }): ReactNode {
  const run = useRun();
  const pane = useRef<HTMLElement>(null);
  const { title, View } = VIEWS[name];
  const isSlide = useView((view) => (view.isTouring ? view.inside?.isSlide : undefined));
  const isBare = run.options.topology['bare'] === true;
  const isAbsent = useTrace(({ model }) => isBare && partState(model.world, NEEDS[name]) === 'absent');
  // The control that opened the view is usually gone. An embed mustn't take the focus from its host page.
  useEffect(() => {
    if (document.hasFocus() && document.activeElement === document.body) pane.current?.focus();
  }, []);
  return (
    <main className={css.pane} data-inside>
      <section ref={pane} className={css.cutaway} aria-label={title} tabIndex={-1} data-slide={isSlide}>
        <nav className={css.breadcrumb} aria-label="breadcrumb">
          <button type="button" aria-keyshortcuts="Escape" onClick={() => leaveCutaway(run)}>
            Cluster
          </button>
          <span aria-hidden="true">›</span>
          <TabList
            label="component"
            className={css.tabs}
            tabs={TABS}
            chosen={name}
            choose={(view) => lookInside(run, { view })}
          />
        </nav>
        <Boundary key={name} part="This view" area="map">
          <Unveiled>
            {isAbsent ? (
              <p>There is nothing to see yet, because {NEEDS[name]} isn’t set up on any machine.</p>
            ) : (
              <View />
            )}
          </Unveiled>
        </Boundary>
        <Consequence pane={pane} />
      </section>
    </main>
  );
}
