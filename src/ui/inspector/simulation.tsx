import type { ReactNode } from 'react';
import { lightNodeText } from '../../contracts/light-node.ts';
import { simulationOf } from '../../explain/answers/containers.ts';
import type { Subject } from '../../explain/subject.ts';
import { isLight } from '../../observe/model/light-nodes.ts';
import { readAs } from '../../observe/store/stored.ts';
import { useWorld } from '../session/use-world.ts';
import css from '../widgets/details.module.css';

/** Says above all tabs which programs of a pod are stand-ins or models, or that a node is light, because their logs and answers are not the real ones. */
export function Simulation({ subject: { uid = '', stored, host = '' } }: { readonly subject: Subject }): ReactNode {
  const world = useWorld('pods');
  const pod = stored === undefined ? undefined : readAs('pods', stored);
  const texts = isLight(world, host) ? [lightNodeText(host)] : simulationOf(world, uid, pod);
  return texts.map((text) => (
    <p key={text} className={css.simulation} role="note">
      {text}
    </p>
  ));
}
