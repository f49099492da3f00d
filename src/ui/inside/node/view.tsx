import type { ReactNode } from 'react';
import { renewedAt } from '../../../observe/diagnosis/reach.ts';
import { runtimeUid } from '../../../observe/model/sandboxes.ts';
import type { World } from '../../../observe/model/world.ts';
import { machineOfPod } from '../../../observe/model/node-names.ts';
import { nameIn, PREFIX, readAs } from '../../../observe/store/stored.ts';
import { ComponentIcon } from '../../base/icons.tsx';
import { useWorld } from '../../session/use-world.ts';
import { LookInside } from '../look-inside.tsx';
import { Choices } from '../parts/choices.tsx';
import { outageOf } from '../parts/outage.ts';
import { Card, Heading, Link, TargetButton } from '../parts/shapes.tsx';
import { StoryFrame } from '../parts/story-frame.tsx';
import { useStory, useWorldAt } from '../parts/use-story.ts';
import { seconds } from './captions.ts';
import { callsOf, nodeStory, statusOf, type NodeStep, type NodeStory } from './model.ts';
import css from './node.module.css';
import { OpenPod } from './pod.tsx';

const MAX_CALLS = 9;
const MAX_PODS = 3;

export function NodeView(): ReactNode {
  const story = useStory(nodeStory);
  return <StoryFrame story={story}>{(step) => <Drawing story={story} step={step} />}</StoryFrame>;
}

interface Props {
  readonly story: NodeStory;
  readonly step: NodeStep;
}

function Drawing({ story, step }: Props): ReactNode {
  const world = useWorldAt(step);
  const { subject, pod, neighbours } = story;
  if (subject === undefined || pod === undefined) return null;
  const { node, path } = subject;
  const nodeName = pod.spec?.nodeName ?? node;
  const choices = neighbours.flatMap(({ id, path: own }) => {
    const stored = readAs('pods', world.pods.get(PREFIX.pods + own));
    if (stored.metadata?.uid !== id || machineOfPod(world, stored) !== node) return [];
    return { id, label: nameIn(own), remark: statusOf(stored), isShown: id === subject.id };
  });
  const call = step.current?.type === 'pod.step' ? step.current.step : undefined;
  const isCall = callsOf(step.entries).some((entry) => entry === step.current);
  const hasProbes = pod.spec?.containers.some((spec) => spec.readinessProbe ?? spec.livenessProbe ?? spec.startupProbe);
  return (
    <div className={css.node}>
      <div className={css.kubelet}>
        <Card>
          <Heading program="kube-apiserver" title="API server" />
        </Card>
        <Link to="down" label="Pod specs" />
        <Card className={css.lines}>
          <Program host={node} program="kubelet" />
          <Choices view="node" title={`Pods bound to ${nodeName}`} choices={choices} max={MAX_PODS} />
          <small>{`Last heartbeat: ${seconds(world.now - renewedAt(world, nodeName))} ago`}</small>
        </Card>
      </div>
      <Link to="right" label="CRI" isCurrent={isCall} />
      <div className={css.runtime}>
        <Card>
          <Heading title="Registry" />
        </Card>
        <Link to="down" label="images" isCurrent={call === 'PullImage'} />
        <Card className={css.lines}>
          <Program host={node} program="containerd" />
          <Calls {...{ story, step, world }} />
          <p data-aside>
            <LookInside inside={{ view: 'runtime', subject: subject.id }} label="Show the processes" />
          </p>
        </Card>
      </div>
      <Link to="right" isCurrent={isCall} />
      <OpenPod latest={pod} {...{ path, step, world }} />
      {hasProbes && (
        <div className={css.probes}>
          <Link to="right" label="the kubelet runs the probes" isCurrent={step.current?.type === 'probe'} />
        </div>
      )}
    </div>
  );
}

function Program({ host, program }: { readonly host: string; readonly program: string }): ReactNode {
  const outage = outageOf(useWorld('machines'), host, program);
  return (
    <TargetButton className={css.program} target={{ kind: 'component', host, program }} data-down={outage}>
      <ComponentIcon program={program} />
      {outage ? `${program}: ${outage}` : program}
    </TargetButton>
  );
}

function Calls({ story: { pod = {}, isTruncated }, step, world }: Props & { readonly world: World }): ReactNode {
  const calls = callsOf(step.entries);
  const first = Math.max(0, calls.length - MAX_CALLS);
  const address = pod.spec?.hostNetwork ? undefined : world.sandboxes.get(runtimeUid(pod))?.ip;
  const sandboxCall = calls.findLast((call) => call.step === 'RunPodSandbox');
  return (
    <>
      <small>{calls.length === 0 ? 'No call on record' : 'The kubelet’s calls, in order'}</small>
      <ol className={css.calls} translate="no">
        {calls.slice(first).map((call, index) => (
          <li key={index} aria-current={call === step.current} data-passes={call.error && false}>
            {`${call.error ? '✗' : first + index + 1} ${call.step} `}
            <small>
              {call.step === 'PullImage' ? call.detail : call.container}
              {call === sandboxCall && !call.error && address && `→ CNI: ${address}`}
            </small>
          </li>
        ))}
      </ol>
      {isTruncated && <small>Earlier history has been dropped.</small>}
    </>
  );
}
