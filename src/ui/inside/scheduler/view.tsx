import type { ReactNode } from 'react';
import { nameIn } from '../../../observe/store/stored.ts';
import { tint } from '../../apps/choose.ts';
import { Choices } from '../parts/choices.tsx';
import { Instances } from '../parts/instances.tsx';
import { Card, Heading } from '../parts/shapes.tsx';
import { StoryFrame } from '../parts/story-frame.tsx';
import { useStory } from '../parts/use-story.ts';
import { PROGRAM, schedulerStory, type SchedulerStory } from './model.ts';
import { NodeTable } from './node-table.tsx';
import { amountText } from '../parts/pods.ts';
import css from './scheduler.module.css';
import type { SchedulerStep } from './steps.ts';

const MAX_LISTED_PODS = 3;

interface Props {
  readonly story: SchedulerStory;
  readonly step: SchedulerStep;
}

export function SchedulerView(): ReactNode {
  const story = useStory(schedulerStory);
  return (
    <StoryFrame story={story}>
      {(step) => (
        <div className={css.scheduler} style={tint(story.colour)}>
          <Queue story={story} step={step} />
          <NodeTable step={step} />
          <div className={css.column}>
            <Binding story={story} step={step} />
            <Instances program={PROGRAM} idle="standby" />
          </div>
        </div>
      )}
    </StoryFrame>
  );
}

function Queue({ story: { pod, subject, pending, constraints }, step }: Props): ReactNode {
  const requests = step.cycle?.resources
    ?.filter(({ request }) => request > 0)
    .map(({ name, request }) => amountText(name, request));
  return (
    <div className={css.column}>
      <Heading title="1 Queue" isCurrent={step.stage === 'queue'} />
      {pod && (
        <Card tone={step.failed ? 'failed' : 'current'} className={css.lines}>
          <b className={css.pod} translate="no">
            {pod.metadata?.name}
          </b>
          {requests && <span>{`requests ${requests.join(', ') || 'nothing'}`}</span>}
          {constraints.map((text, index) => (
            <span key={index}>{text}</span>
          ))}
          {step.failed && <b className={css.rejected}>Pending</b>}
        </Card>
      )}
      {(['Waiting', 'Unschedulable', 'Gated'] as const).map((queue) => {
        const others = pending.filter((other) => other.queue === queue && other.id !== subject?.id);
        const choices = others.map(({ id, path }) => ({ id, label: nameIn(path) }));
        return (
          others.length > 0 && (
            <Choices key={queue} view="scheduler" title={`${queue} now`} choices={choices} max={MAX_LISTED_PODS} />
          )
        );
      })}
    </div>
  );
}

function Binding({ story: { pod }, step: { stage, cycle, preemption } }: Props): ReactNode {
  const isBound = stage === 'bind' && pod?.spec?.nodeName === cycle?.node;
  return (
    <>
      <Heading title="4 Bind" isCurrent={stage === 'bind'} />
      <Card tone={isBound ? 'current' : 'skipped'} className={css.lines}>
        {stage === 'bind' ? <b translate="no">{`nodeName: ${cycle?.node}`}</b> : <span>not reached</span>}
        {stage === 'bind' && (
          <small>{isBound ? 'written to the API server, which the kubelet watches' : 'not written'}</small>
        )}
      </Card>
      {preemption && (
        <Card tone="failed" className={css.lines}>
          <b>{`Preempted on ${preemption.node} to make room`}</b>
          {preemption.victims.slice(0, MAX_LISTED_PODS).map(({ pod: path, priority }) => (
            <small key={path}>
              <s translate="no">{nameIn(path)}</s>
              {` priority\u00a0${priority}`}
            </small>
          ))}
          {preemption.victims.length > MAX_LISTED_PODS && (
            <small>{`and ${preemption.victims.length - MAX_LISTED_PODS} more`}</small>
          )}
        </Card>
      )}
    </>
  );
}
