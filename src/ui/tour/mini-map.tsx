// A schematic of the tour's cluster, with each component once. The full map would be unreadable at this size.
import type { ReactNode } from 'react';
import { listed } from '../../observe/selectors/words.ts';
import { ComponentIcon } from '../base/icons.tsx';
import css from './mini-map.module.css';
import type { Place } from './stop.ts';

/** `area` is the place's cell in the grid, and `wire` the side on which it connects to its neighbour. */
const PLACES: Readonly<Record<Place, { label: string; area: string; wire?: 'left' | 'right' }>> = {
  etcd: { label: 'etcd', area: '2 / 1', wire: 'right' },
  'kube-controller-manager': { label: 'Controllers', area: '3 / 1', wire: 'right' },
  'kube-scheduler': { label: 'Scheduler', area: '4 / 1', wire: 'right' },
  'cloud-controller-manager': { label: 'Cloud controller', area: '5 / 1', wire: 'right' },
  'kube-apiserver': { label: 'API server', area: '1 / 2 / 6' },
  kubectl: { label: 'kubectl', area: '1 / 3', wire: 'left' },
  kubelet: { label: 'kubelet', area: '3 / 3', wire: 'left' },
  pods: { label: 'Pods', area: '4 / 3' },
  'kube-proxy': { label: 'kube-proxy', area: '5 / 3', wire: 'left' },
  visitors: { label: 'Visitors', area: '4 / 4', wire: 'left' },
};

export function MiniMap({ places }: { readonly places: readonly Place[] }): ReactNode {
  const labels = places.map((place) => PLACES[place].label);
  const name = labels.length > 0 ? `Overview, highlighting ${listed(labels, labels.length)}` : 'Overview';
  return (
    <div className={css.map} role="img" aria-label={name}>
      <div className={css.controlPlane}>Control plane</div>
      <div className={css.workers}>Workers</div>
      {Object.entries(PLACES).map(([place, { label, area, wire }]) => (
        <span
          key={place}
          style={{ gridArea: area }}
          data-place={place}
          data-wire={wire}
          data-here={labels.includes(label)}
        >
          <ComponentIcon program={place} />
          {label}
        </span>
      ))}
    </div>
  );
}
