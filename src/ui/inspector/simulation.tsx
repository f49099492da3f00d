import type { ReactNode } from 'react';
import { simulationOf } from '../../explain/answers/containers.ts';
import type { Subject } from '../../explain/subject.ts';
import { readAs } from '../../observe/store/stored.ts';
import { useWorld } from '../session/use-world.ts';
import css from '../widgets/details.module.css';

/** Says above all tabs which programs of a pod are stand-ins or models, because their logs and answers are not the real ones. */
export function Simulation({ subject: { uid = '', stored } }: { readonly subject: Subject }): ReactNode {
  const world = useWorld('pods');
  const texts = simulationOf(world, uid, stored === undefined ? undefined : readAs('pods', stored));
  return texts.map((text) => (
    <p key={text} className={css.simulation} role="note">
      {text}
    </p>
  ));
}
