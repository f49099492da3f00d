import type { ReactNode } from 'react';
import type { Pod } from '../../../api/types.gen.ts';
import { instant } from '../../../observe/selectors/time-text.ts';
import { PREFIX, readAs } from '../../../observe/store/stored.ts';
import { useWorld } from '../../session/use-world.ts';
import { Choices } from '../parts/choices.tsx';
import { outageOf } from '../parts/outage.ts';
import { amountText } from '../parts/pods.ts';
import { Arrow, Bar, Card, Heading, TargetButton } from '../parts/shapes.tsx';
import { Stepper } from '../parts/stepper.tsx';
import { useStory, useWorldAt } from '../parts/use-story.ts';
import { containersOf, type ContainerView } from './containers.ts';
import { nodeStory, runtimeUid, statusOf, type NodeStep } from './model.ts';
import css from './node.module.css';

const MAX_CALLS = 8;
const MAX_PODS = 4;

export function NodeView(): ReactNode {
  const story = useStory(nodeStory);
  const { subject, pod, neighbours, isTruncated } = story;
  return (
    <Stepper story={story}>
      {(step) =>
        subject &&
        pod && (
          <div className={css.node}>
            <Card className={css.lines}>
              <Program host={subject.node} program="kubelet" />
              <Choices view="node" title={`Pods bound to ${subject.node} now`} choices={neighbours} max={MAX_PODS} />
            </Card>
            <div className={css.link}>
              <small>CRI</small>
              <Arrow tone="current" />
            </div>
            <Card className={css.lines}>
              <Program host={subject.node} program="containerd" />
              <Calls step={step} service="Image service" />
              <Calls step={step} service="Runtime service" />
              {isTruncated && <small>Earlier history has been dropped.</small>}
            </Card>
            <div className={css.link}>
              <Arrow tone="current" />
            </div>
            <OpenPod latest={pod} path={subject.path} step={step} />
          </div>
        )
      }
    </Stepper>
  );
}

function Program({ host, program }: { readonly host: string; readonly program: string }): ReactNode {
  const outage = outageOf(useWorld('machines'), host, program);
  return (
    <TargetButton className={css.program} target={{ kind: 'component', host, program }} data-down={outage}>
      {outage ? `${program}: ${outage}` : program}
    </TargetButton>
  );
}

function Calls({
  step: { entries, current },
  service,
}: {
  readonly step: NodeStep;
  readonly service: 'Image service' | 'Runtime service';
}): ReactNode {
  const isImageService = service === 'Image service';
  const calls = entries
    .filter((entry) => entry.type === 'pod.step')
    .filter(({ step }) => step !== 'back-off' && step !== 'preStop' && (step === 'PullImage') === isImageService)
    // A failure takes the place of its call.
    .filter((call, index, all) => all[index + 1]?.error === undefined || all[index + 1]?.step !== call.step);
  const shown = calls.slice(isImageService ? -3 : -MAX_CALLS);
  return (
    <div className={css.calls}>
      <small>{`${service}${shown.length < calls.length ? `, last ${shown.length} calls` : ''}${calls.length === 0 ? `: no ${isImageService ? 'pull' : 'call'} on record` : ''}`}</small>
      {shown.map((call, index) => (
        <p
          key={index}
          translate="no"
          aria-current={call === current}
          data-passes={call.error === undefined ? undefined : false}
        >
          <span>{`${call.error === undefined ? '' : '✗ '}${call.step} ${(isImageService ? call.detail : call.container) ?? ''}`}</span>
          <time>{instant(call.at).slice(0, -2)}</time>
        </p>
      ))}
      {calls.at(-1)?.error && <small translate="no">{calls.at(-1)?.error}</small>}
    </div>
  );
}

function OpenPod({
  latest,
  path,
  step,
}: {
  readonly latest: Partial<Pod>;
  readonly path: string;
  readonly step: NodeStep;
}): ReactNode {
  const world = useWorldAt(step);
  const stored = readAs('pods', world.pods.get(PREFIX.pods + path));
  const exists = stored.metadata?.uid === latest.metadata?.uid;
  const pod = exists ? stored : latest;
  const sandbox = world.sandboxes.get(runtimeUid(pod));
  const hasSandbox = sandbox?.state === 'ready';
  return (
    <Card tone={hasSandbox ? 'plain' : 'skipped'} className={`${css.lines} ${css.pod}`}>
      <Heading
        title={`Pod ${pod.metadata?.name}`}
        question={`${exists ? statusOf(pod) : 'not in the API'} · ${hasSandbox ? (sandbox.ip ?? 'host network') : 'no sandbox'}`}
      />
      <div className={css.containers}>
        {containersOf(world, pod, step.entries).map((container) => (
          <ContainerCard
            key={container.spec.name}
            container={container}
            pod={pod}
            isCurrent={container.spec.name === step.current?.container}
          />
        ))}
      </div>
    </Card>
  );
}

interface ContainerProps {
  readonly container: ContainerView;
  readonly pod: Partial<Pod>;
  readonly isCurrent: boolean;
}

function ContainerCard({ container, pod, isCurrent }: ContainerProps): ReactNode {
  const { spec, role, state, summary, hasFailed, usage, probes, waits } = container;
  const restingTone = state === 'not started' ? 'skipped' : 'plain';
  const typeOf = (volume: string): string | undefined =>
    Object.keys(pod.spec?.volumes?.find(({ name }) => name === volume) ?? {}).find((key) => key !== 'name');
  return (
    <Card tone={hasFailed ? 'failed' : isCurrent ? 'current' : restingTone} className={css.lines} data-role={role}>
      <Heading title={spec.name} question={`${role}, ${spec.image}`} isCurrent={isCurrent} />
      <b>{summary}</b>
      {probes.map(({ kind, passes, text }) => (
        <p
          key={kind}
          data-passes={passes}
        >{`${passes === undefined ? '' : passes ? '✓ ' : '✗ '}${kind} probe, ${text}`}</p>
      ))}
      {usage.map(({ resource, used, limit }) => (
        <div key={resource}>
          {`limit ${amountText(resource, limit)}${used === undefined ? '' : `, ${Math.round((100 * used) / limit)}% used`}`}
          {used !== undefined && <Bar total={limit} segments={[{ value: used, colour: 'app-1' }]} />}
        </div>
      ))}
      {waits.map(({ label, elapsed, length }, index) => (
        <div key={index}>
          {label}
          <Bar total={length} segments={[{ value: elapsed, colour: 'kubelet' }]} />
        </div>
      ))}
      <div className={css.volumes} translate="no">
        {spec.volumeMounts?.map(({ name, mountPath }) => (
          <small key={mountPath}>
            {name.startsWith('kube-api-access-') ? 'ServiceAccount token' : `${typeOf(name)} ${name} at ${mountPath}`}
          </small>
        ))}
      </div>
    </Card>
  );
}
