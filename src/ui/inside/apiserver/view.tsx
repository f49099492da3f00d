import { Fragment, type ReactNode } from 'react';
import type { StagedRequest } from '../../../observe/model/kept-records.ts';
import { hostOf } from '../../../observe/model/world.ts';
import { span } from '../../../observe/selectors/time-text.ts';
import type { RequestStage } from '../../../sim/trace.ts';
import { useRun } from '../../session/use-run.ts';
import { lookInside } from '../open.ts';
import { Instances } from '../parts/instances.tsx';
import { Arrow, Card, Heading, type Tone } from '../parts/shapes.tsx';
import { Stepper } from '../parts/stepper.tsx';
import { useStory } from '../parts/use-story.ts';
import css from './apiserver.module.css';
import { actionOf, apiStory, isRead, senderOf, type ApiStep, type ApiStory } from './model.ts';
import { STAGES } from './stages.ts';

const MAX_LISTED_REQUESTS = 4;
const ORDER: readonly ApiStep['stage'][] = [...STAGES.map(({ id }) => id), 'etcd', 'response'];

interface Props {
  readonly story: ApiStory;
  readonly request: StagedRequest;
  readonly step: ApiStep;
}

export function ApiServerView(): ReactNode {
  const story = useStory(apiStory);
  const request = story.subject?.request;
  return (
    <Stepper story={story}>
      {(step) => (
        <div className={css.apiserver}>
          {request && <Exchange {...{ story, request, step }} />}
          {request && <Pipeline {...{ story, request, step }} />}
          <div className={css.foot}>
            <Recent story={story} />
            <Instances program="kube-apiserver" idle="running" />
          </div>
        </div>
      )}
    </Stepper>
  );
}

function Exchange({ request, step }: Props): ReactNode {
  const { client, namespace, source, code, took, error } = request;
  return (
    <div className={css.exchange}>
      <Card>
        <small>{`Request from ${client || 'a client'} to ${hostOf(source)}`}</small>
        <p translate="no">
          <b>{actionOf(request)}</b>
          {namespace && ` in ${namespace}`}
        </p>
      </Card>
      {step.stage === 'response' ? (
        <Card tone={step.failed ? 'failed' : 'plain'}>
          <small>{took > 0 ? `Response after ${span(took)}` : 'Response'}</small>
          <p translate="no">
            <b className={step.failed ? css.rejected : css.passed}>{code}</b>
            {` ${error ?? (code === 201 ? 'Created' : 'OK')}`}
          </p>
        </Card>
      ) : (
        <Card tone="skipped">
          <small>No response yet</small>
        </Card>
      )}
    </div>
  );
}

function resultOf({ stages, rejectedBy }: StagedRequest, id: RequestStage): 'passed' | 'rejected' | 'skipped' {
  if (rejectedBy?.stage === id) return 'rejected';
  return stages.some(({ stage }) => stage === id) ? 'passed' : 'skipped';
}

function Pipeline({ story, request, step }: Props): ReactNode {
  return (
    <div className={css.pipeline}>
      {STAGES.map(({ id, label, passed }, index) => {
        const isAhead = index > ORDER.indexOf(step.stage);
        const result = isAhead ? 'skipped' : resultOf(request, id);
        const tones: Record<typeof result, Tone> = {
          passed: id === step.stage ? 'current' : 'plain',
          rejected: 'failed',
          skipped: 'skipped',
        };
        const facts = isAhead ? [] : (request.stages.find(({ stage }) => stage === id)?.facts ?? []);
        return (
          <Fragment key={id}>
            <Card tone={tones[result]} className={css.stage} data-stage={id}>
              <Heading title={label} isCurrent={id === step.stage} />
              {result === 'passed' && (
                <p className={css.passed}>{`✓ ${id === 'mutate' && facts.length > 0 ? 'fields set' : passed}`}</p>
              )}
              {facts.map((fact) => (
                <Fact key={fact} fact={fact} />
              ))}
              {result === 'rejected' && (
                <b className={css.rejected}>
                  {breakable(
                    `✗\u00a0${request.rejectedBy?.plugin ?? (id === 'authorize' ? 'no rule allows it' : 'rejected')}`,
                  )}
                </b>
              )}
              {result === 'skipped' && !isAhead && <small>did not run</small>}
            </Card>
            <Arrow tone={result === 'passed' && id !== step.stage ? 'current' : 'plain'} />
          </Fragment>
        );
      })}
      <Storage {...{ story, request, step }} />
    </div>
  );
}

/** Lets a long name wrap, by default between the words of its camel case. */
function breakable(text: string, at = /(?<=[a-z])(?=[A-Z])/): ReactNode {
  return text.split(at).map((part, index) => (
    <Fragment key={index}>
      {part}
      <wbr />
    </Fragment>
  ));
}

function Fact({ fact }: { readonly fact: string }): ReactNode {
  const colon = fact.indexOf(': ');
  const value = fact
    .slice(colon + 2)
    .replace(/^allowed by (\w+) "([^"/]*).*/, '$1 $2')
    .replace(/\bspec\.(containers\.)?/g, '');
  // A ServiceAccount's groups follow from its name.
  if (value.startsWith('system:serviceaccounts')) return null;
  return (
    <p className={css.fact} translate="no" title={fact}>
      <small>{breakable(fact.slice(0, colon))}</small> <span>{breakable(value, /(?<=[:.])/)}</span>
    </p>
  );
}

function Storage({ story: { write, watchers }, request, step: { stage } }: Props): ReactNode {
  const isDone = stage === 'response';
  const isStored = typeof write === 'object' && (isDone || stage === 'etcd');
  const notified = isDone && typeof watchers === 'object' ? [...watchers] : [];
  const isUncertain = request.code >= 500 && !isRead(request) && !request.rejectedBy;
  const withoutWrite = isUncertain ? 'no confirmation' : 'nothing written';
  return (
    <div className={css.storage}>
      <Card tone={stage === 'etcd' ? 'current' : isStored ? 'plain' : 'skipped'}>
        <Heading title="etcd" isCurrent={stage === 'etcd'} />
        {isStored && <p className={css.passed}>{`✓ revision ${write.revision}`}</p>}
        {isDone && !isStored && <small>{write === 'dropped' ? 'history dropped' : withoutWrite}</small>}
      </Card>
      <Arrow tone={notified.length > 0 ? 'current' : 'plain'} />
      <Card tone={notified.length > 0 ? 'current' : 'skipped'}>
        <Heading title="Watchers" />
        {notified.length > 0 && <small>notified by the API server</small>}
        {notified.map(([program, hosts]) => (
          <p key={program} className={css.fact} translate="no" title={[...hosts].join(', ')}>
            {hosts.size > 1 ? `${program} ×${hosts.size}` : program}
          </p>
        ))}
        {isDone && notified.length === 0 && !isUncertain && (
          <small>{watchers === 'dropped' ? 'history dropped' : 'no component notified'}</small>
        )}
      </Card>
    </div>
  );
}

const MARKS = { passed: '✓', rejected: '✗', skipped: '·' };

function Recent({ story: { subjects, subject } }: Pick<Props, 'story'>): ReactNode {
  const run = useRun();
  const shown = subjects.slice(0, MAX_LISTED_REQUESTS);
  if (subject && !shown.some(({ id }) => id === subject.id)) shown.splice(-1, 1, subject);
  return (
    <div className={css.recent} role="group" aria-label="recent requests">
      <small>Recent requests, yours first, with a mark for each stage</small>
      {shown.map(({ id, request }) => (
        <button
          key={id}
          type="button"
          translate="no"
          aria-pressed={id === subject?.id}
          onClick={() => lookInside(run, { view: 'apiserver', subject: id })}
        >
          <span>{senderOf(request)}</span>
          <span>{actionOf(request)}</span>
          {STAGES.map(({ id: stage }) => {
            const result = resultOf(request, stage);
            return (
              <i key={stage} className={css[result]} aria-hidden="true">
                {MARKS[result]}
              </i>
            );
          })}
          <span className={request.error === undefined ? '' : css.rejected}>{request.code}</span>
        </button>
      ))}
    </div>
  );
}
