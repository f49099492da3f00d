import { lazy, Suspense, type ReactNode } from 'react';
import { useView } from '../../session/use-run.ts';
import { ClusterMap } from '../map/cluster-map.tsx';
import css from './stage.module.css';

const AppsView = lazy(async () => ({ default: (await import('../apps/apps-view.tsx')).AppsView }));
const ExampleSteps = lazy(async () => ({ default: (await import('../examples/example-steps.tsx')).ExampleSteps }));

/** The picture of the cluster, by machines or by applications. The steps of an example stand above it. */
export function Stage(): ReactNode {
  const mode = useView((view) => view.mode);
  const example = useView((view) => view.example);
  return (
    <div className={css.stage}>
      {example !== undefined && (
        <div className={css.steps}>
          <Suspense fallback={null}>
            <ExampleSteps {...example} />
          </Suspense>
        </div>
      )}
      <Suspense fallback={null}>{mode === 'apps' ? <AppsView /> : <ClusterMap />}</Suspense>
    </div>
  );
}
