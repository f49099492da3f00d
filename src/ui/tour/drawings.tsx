// The tour's own drawings. Like a cutaway, they show the records of the moment that the page shows.
import { useEffect, useRef, type ReactNode } from 'react';
import type { Pod } from '../../api/types.gen.ts';
import { HEARTBEAT_INTERVAL, lostNode } from '../../explain/faults/lost-node.ts';
import { RECENT_SECONDS } from '../../observe/model/fold-traffic.ts';
import { objectsAt } from '../../observe/model/writes.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { ComponentIcon } from '../base/icons.tsx';
import { seconds } from '../inside/node/captions.ts';
import { statusOf } from '../inside/node/model.ts';
import frame from '../inside/parts/frame.module.css';
import { Bar, Card, Heading, Link } from '../inside/parts/shapes.tsx';
import type { Records } from '../inside/parts/story.ts';
import { useStory } from '../inside/parts/use-story.ts';
import { useRun } from '../session/use-run.ts';
import type { LostNodeFocus, TourDrawing as Drawing } from '../stores/view-store.ts';
import { shopAddress } from './evidence.ts';
import { PARTS, REPLICAS } from './manifest.ts';
import { QuestionSlide } from './question-slide.tsx';
import css from './tour.module.css';
import { tours } from './tour.ts';

const DEFINITIONS = {
  Pod: 'One or more containers that run together on a node.',
  Deployment: 'Keeps a number of identical Pods, its replicas, running.',
  Service: 'One stable address for all Pods with a certain label.',
};
const KINDS = ['Pod', 'Deployment', 'Service'] as const;
const SHOWN_HEARTBEATS = 3;
const MAX_MISSED = 9;

const podName = (pod: Partial<Pod> = {}): string => `Pod shop-…${pod.metadata?.name?.slice(-5)}`;
const recordsOf = (records: Records): Records => records;

export function TourDrawing({ drawing }: { readonly drawing: Drawing }): ReactNode {
  const facts = useStory(recordsOf);
  const tour = tours.get(useRun());
  const scroller = useRef<HTMLDivElement>(null);
  // On a phone, the cards are stacked beyond the screen.
  useEffect(() => {
    const current = scroller.current?.querySelector('[aria-current="true"], div[data-tone="current"]');
    if (current) current.scrollIntoView({ block: 'nearest' });
    else scroller.current?.scrollTo({ top: 0 });
  }, [drawing]);
  return (
    <main className={frame.pane}>
      <div className={frame.cutaway} data-slide>
        <div ref={scroller} className={frame.scroller} tabIndex={0}>
          <figure className={frame.figure} data-cutaway>
            {drawing.name === 'question' && tour && <QuestionSlide tour={tour} />}
            {drawing.name === 'manifest' && <Manifest kind={drawing.kind} />}
            {drawing.name === 'owners' && <Owners facts={facts} hasService={drawing.hasService} />}
            {drawing.name === 'lost-node' && <LostNode facts={facts} node={drawing.node} focus={drawing.focus} />}
          </figure>
        </div>
      </div>
    </main>
  );
}

function Manifest({ kind: shown }: { readonly kind: keyof typeof PARTS }): ReactNode {
  const part = (kind: typeof shown): ReactNode => <code aria-current={kind === shown}>{PARTS[kind]}</code>;
  return (
    <div className={css.manifest}>
      <Card translate="no">
        {part('Deployment')}
        {part('Pod')}
      </Card>
      <div className={css.stack}>
        <Card translate="no">{part('Service')}</Card>
        {KINDS.slice(0, KINDS.indexOf(shown) + 1).map((kind) => (
          <Card key={kind} tone={kind === shown ? 'current' : 'plain'}>
            <Heading title={kind} isCurrent={kind === shown} />
            {DEFINITIONS[kind]}
          </Card>
        ))}
      </div>
    </div>
  );
}

function Owners({ facts, hasService }: { readonly facts: Records; readonly hasService: true | undefined }): ReactNode {
  const { now } = facts.world;
  const [replicaSet] = objectsAt(facts, 'replicasets', 'default/', now);
  const pods = objectsAt(facts, 'pods', 'default/', now);
  const newest = hasService ? 'Service' : pods.length > 0 ? 'Pod' : replicaSet ? 'ReplicaSet' : 'Deployment';
  const object = (kind: string, name: string | undefined, ...lines: string[]): ReactNode => (
    <Card key={name} tone={name === undefined ? 'skipped' : kind === newest ? 'current' : 'plain'}>
      <Heading title={name === undefined ? `No ${kind} yet` : `${kind} ${name}`} />
      {name !== undefined && lines.map((line) => <p key={line}>{line}</p>)}
    </Card>
  );
  return (
    <div className={css.owners}>
      {object('Deployment', 'shop', `wants ${REPLICAS} replicas of the Pod template`)}
      <Link to="down" label="the Deployment controller creates" isCurrent={newest === 'ReplicaSet'} />
      {object(
        'ReplicaSet',
        replicaSet?.metadata?.name,
        `wants ${replicaSet?.spec?.replicas} Pods, and has ${pods.length}`,
      )}
      <Link to="down" label="the ReplicaSet controller creates" isCurrent={newest === 'Pod'} />
      <div className={css.pods}>
        {pods.length === 0 && object('Pod', undefined)}
        {pods.map((pod) =>
          object(
            'Pod',
            pod.metadata?.name,
            `label app: ${pod.metadata?.labels?.['app']}`,
            hasService ? `${statusOf(pod)}, ${pod.status?.podIP}` : statusOf(pod),
          ),
        )}
      </div>
      {hasService && <Link to="up" label="selects by label" isCurrent />}
      {hasService && object('Service', 'shop', `selector app: shop, address ${shopAddress(facts)}`)}
    </div>
  );
}

function LostNode({ facts, node, focus }: { facts: Records; node: string; focus: LostNodeFocus }): ReactNode {
  const { world } = facts;
  const { isReady, heartbeats, silence, gracePeriod, taint, pods } = lostNode(facts, node, 'shop');
  const { served, slow, failed } = recentCounts(world, world.visitors[0]?.url ?? '');
  const missed = Math.floor(silence / HEARTBEAT_INTERVAL);
  const showsTaint = taint !== undefined && (focus === 'taint' || focus === 'replacement');
  const left = taint && Math.max(0, taint.tolerated - taint.age);
  return (
    <div className={css.lost}>
      <Card className={css.dead}>
        <Heading title={`In reality: ${node} is off`} />
        <p>
          <ComponentIcon program="kubelet" />
          kubelet: stopped
        </p>
        <p>{`${podName(pods[0])}: stopped`}</p>
      </Card>
      <Card className={css.api} tone={focus === 'endpoints' || focus === 'replacement' ? 'current' : 'plain'}>
        <Heading program="kube-apiserver" title={`The API says: ${node} is ${isReady ? 'Ready' : 'NotReady'}`} />
        {pods.map(({ isLost, isNew, isEndpoint, ...pod }) => (
          <p key={pod.metadata?.uid} data-lost={isLost && focus !== 'replacement'} data-new={isNew} translate="no">
            <span>{`${isNew ? 'New ' : ''}${podName(pod)} on ${pod.spec?.nodeName ?? 'no node'}`}</span>
            <b>
              {pod.metadata?.deletionTimestamp
                ? 'Terminating'
                : `${pod.status?.phase}${isLost && !isReady ? ', not Ready' : ''}`}
            </b>
            <span>{isEndpoint ? 'gets requests' : 'gets no requests'}</span>
          </p>
        ))}
      </Card>
      <Card tone={focus === 'heartbeats' ? 'current' : 'plain'}>
        <Heading title="Heartbeats" question={`one is due every ${seconds(HEARTBEAT_INTERVAL)}`} />
        <p className={css.beats} role="img" aria-label={`${missed} missed`}>
          {'✓'.repeat(Math.min(heartbeats.length, SHOWN_HEARTBEATS))}
          <span>{'✗'.repeat(Math.min(missed, MAX_MISSED))}</span>
        </p>
        <p>{`Silent for ${seconds(silence)}, grace period ${seconds(gracePeriod)}`}</p>
        <Bar total={gracePeriod} segments={[{ value: silence, colour: 'fault-mark' }]} />
      </Card>
      {showsTaint ? (
        <Card tone={focus === 'taint' ? 'current' : 'plain'}>
          <Heading title="Taint" question={taint.key} />
          <p className={css.figure}>{left ? `Eviction in ${seconds(left)}` : 'Evicted'}</p>
          <p>{`The Pod tolerates it for ${seconds(taint.tolerated)}`}</p>
          <Bar total={taint.tolerated} segments={[{ value: taint.age, colour: 'kubelet' }]} />
        </Card>
      ) : (
        <div />
      )}
      <Card tone={slow + failed > 0 ? 'failed' : 'plain'}>
        <Heading title="Visitors" question={`last ${RECENT_SECONDS} s`} />
        <p className={css.figure}>{`${served} served`}</p>
        <p className={css.figure}>{`${slow} slow`}</p>
        <p className={css.figure}>{`${failed} failed`}</p>
      </Card>
    </div>
  );
}
