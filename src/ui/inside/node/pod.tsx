import type { ReactNode } from 'react';
import type { Pod } from '../../../api/types.gen.ts';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { World } from '../../../observe/model/world.ts';
import { PREFIX, readAs } from '../../../observe/store/stored.ts';
import { amountText } from '../parts/pods.ts';
import { Bar, Card, Heading, Link } from '../parts/shapes.tsx';
import { containersOf, volumesOf, type ContainerView } from './containers.ts';
import { callsOf, statusOf, type NodeStep } from './model.ts';
import css from './node.module.css';

interface Props {
  readonly latest: Partial<Pod>;
  readonly path: string;
  readonly step: NodeStep;
  readonly world: World;
}

/** A Pod at one step: the sandbox around its containers, and the volumes that they mount. */
export function OpenPod({ latest, path, step, world }: Props): ReactNode {
  const stored = readAs('pods', world.pods.get(PREFIX.pods + path));
  const exists = stored.metadata?.uid === latest.metadata?.uid;
  const pod = exists ? stored : latest;
  const sandbox = world.sandboxes.get(runtimeUid(pod));
  const hasSandbox = sandbox?.state === 'ready';
  const address = pod.spec?.hostNetwork ? 'the node’s own network' : `IP address ${sandbox?.ip}`;
  const volumes = volumesOf(pod);
  return (
    <Card tone={hasSandbox ? 'current' : 'skipped'} className={`${css.lines} ${css.pod}`}>
      <Heading title={`Pod ${pod.metadata?.name}`} question={exists ? statusOf(pod) : 'not in the API'} />
      <p>{hasSandbox ? `Sandbox: ${address}, shared by its containers` : 'No sandbox, so no IP address'}</p>
      <div className={css.containers}>
        {containersOf(world, pod, step.entries).map((container) => (
          <ContainerCard
            key={container.spec.name}
            {...container}
            isCurrent={container.spec.name === step.current?.container}
          />
        ))}
      </div>
      {step.at === undefined && <small translate="no">{callsOf(step.entries).at(-1)?.error}</small>}
      {volumes.length > 0 && <Link to="down" label="volumes" />}
      <div className={css.volumes} translate="no">
        {volumes.map(({ name, kind, uses }) => (
          <Card key={name}>
            <b>{kind}</b>
            <small>{uses.join(', ')}</small>
          </Card>
        ))}
      </div>
    </Card>
  );
}

function ContainerCard(container: ContainerView & { readonly isCurrent: boolean }): ReactNode {
  const { spec, role, state, summary, hasFailed, usage, probes, waits, isCurrent } = container;
  const tone = hasFailed ? 'failed' : state === 'not started' ? 'skipped' : 'plain';
  return (
    <Card tone={tone} className={css.lines} data-role={role}>
      <div className={css.row}>
        <Heading
          title={spec.name}
          question={role === 'container' ? `container, ${spec.image}` : role}
          isCurrent={isCurrent}
        />
        <b>{summary}</b>
      </div>
      <div className={`${css.row} ${css.usage}`}>
        {usage.map(({ resource, used, limit }) => (
          <div key={resource}>
            {used === undefined
              ? `limit ${amountText(resource, limit)}`
              : `${Math.round((100 * used) / limit)}% of ${amountText(resource, limit)}`}
            {used !== undefined && <Bar total={limit} segments={[{ value: used, colour: 'app-1' }]} />}
          </div>
        ))}
      </div>
      {waits.map(({ label, elapsed, length }, index) => (
        <div key={index}>
          {label}
          <Bar total={length} segments={[{ value: elapsed, colour: 'kubelet' }]} />
        </div>
      ))}
      {probes.map(({ kind, passes, text }) => (
        <p
          key={kind}
          data-passes={passes}
        >{`${passes === undefined ? '' : passes ? '✓ ' : '✗ '}${kind} probe, ${text}`}</p>
      ))}
    </Card>
  );
}
