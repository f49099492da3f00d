import type { ReactNode } from 'react';
import { reachOf } from '../../observe/diagnosis/reach.ts';
import { useWorld } from '../session/use-world.ts';
import css from './map.module.css';

/** Says how many members of etcd work, and how many a write needs. */
export function Quorum(): ReactNode {
  const { together, members, needed } = reachOf(useWorld('machines', 'raft', 'faults')).quorum;
  if (members === 0) return null;
  return (
    <span className={css.quorum} data-quorum={together < needed ? 'lost' : together < members ? 'weak' : 'whole'}>
      <span translate="no">etcd</span>: {together} of {members}, needs {needed}
    </span>
  );
}
