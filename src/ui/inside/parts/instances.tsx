import type { ReactNode } from 'react';
import { ComponentIcon } from '../../base/icons.tsx';
import { useWorld } from '../../session/use-world.ts';
import { instancesOf, leaseWaitText } from './outage.ts';
import css from './shapes.module.css';
import { TargetButton } from './shapes.tsx';

interface Props {
  readonly program: string;
  /** What to call a running replica that isn't the leader. */
  readonly idle: string;
}

/** A component's replicas as they are now, whichever step is shown. Faults can be dropped on them. */
export function Instances({ program, idle }: Props): ReactNode {
  const world = useWorld('machines', 'objects');
  const wait = leaseWaitText(world, program);
  return (
    <div className={css.instances} role="group" aria-label={program} data-aside>
      <small>
        <ComponentIcon program={program} />
        {`${program} now`}
      </small>
      {instancesOf(world, program).map(({ host, role, outage }) => (
        <TargetButton
          key={host}
          target={{ kind: 'component', host, program }}
          data-down={outage}
          data-leader={role !== undefined}
        >
          {`${host}: ${role === 'leader' && outage ? 'leader, ' : ''}${outage ?? role ?? idle}`}
        </TargetButton>
      ))}
      {wait !== undefined && <small>{`${wait}.`}</small>}
    </div>
  );
}
