import type { ReactNode } from 'react';
import { quorumOf } from '../../explain/quorum.ts';
import { useRunState } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import css from './map.module.css';

/** Says how many members of etcd work, and how many a write needs. */
export function Quorum(): ReactNode {
  const hosts = useRunState((state) => state.layout.column);
  const quorum = quorumOf(useWorld('machines', 'raft', 'faults'), hosts);
  if (quorum === undefined) return null;
  const { working, voters, needed } = quorum;
  return (
    <span className={css.quorum} data-quorum={working < needed ? 'lost' : working < voters ? 'weak' : 'whole'}>
      <span translate="no">etcd</span>: {working} of {voters}, needs {needed}
    </span>
  );
}
