import type { ReactNode } from 'react';
import type { RequestPath } from '../../../explain/request-path.ts';
import type { Hop } from '../../../observe/diagnosis/request.ts';
import { clientName, HOP_STAGES, lookupOf, peerName, type JourneyStep } from '../../../explain/request-journey.ts';
import { addressOf, partsOfAddress, stopperOf } from '../../../observe/model/trips.ts';
import type { World } from '../../../observe/model/world.ts';
import { listed } from '../../../observe/selectors/words.ts';
import { nameIn, PREFIX, readAs } from '../../../observe/store/stored.ts';
import { ComponentIcon } from '../../base/icons.tsx';
import { useTrace } from '../../session/use-run.ts';
import { outageOf } from '../parts/outage.ts';
import { Arrow, Card, Heading, Link, TargetButton, type Tone } from '../parts/shapes.tsx';
import { StoryFrame } from '../parts/story-frame.tsx';
import { useStory, useWorldAt } from '../parts/use-story.ts';
import { oldest } from '../../stores/journal.ts';
import { networkStory } from './model.ts';
import css from './network.module.css';
import { podAt } from '../../../observe/model/fold-traffic.ts';
import { dnsRules, serviceRulesOf, type ServiceRules } from './route.ts';

const MAX_ENDPOINTS = 5;
const MAX_EARLIER_HOPS = 3;

export function NetworkView(): ReactNode {
  const story = useStory(networkStory);
  return (
    <StoryFrame story={story}>
      {(step) =>
        story.path && step.hop ? (
          <Connection path={story.path} hop={step.hop} step={step} />
        ) : (
          story.subjects.length === 0 && <IdleRules />
        )
      }
    </StoryFrame>
  );
}

const TEST_REQUEST = 'kubectl run client --image=busybox --restart=Never -- wget -O- kube-dns.kube-system:9153/metrics';

function IdleRules(): ReactNode {
  const world = useTrace(({ model }) => model.world);
  const rules = dnsRules(world);
  return (
    <div className={css.network}>
      <div className={css.column}>
        <Card className={css.stop}>
          <Heading title="Send a request" />
          <code translate="no">{TEST_REQUEST}</code>
        </Card>
      </div>
      <p className={css.link}>
        <Arrow tone="plain" />
      </p>
      {rules && <Rules {...{ world, rules }} tone="plain" />}
    </div>
  );
}

interface Props {
  readonly path: RequestPath;
  readonly hop: Hop;
  readonly step: JourneyStep;
}

function Connection({ path, hop, step }: Props): ReactNode {
  const world = useWorldAt(step);
  const present = useTrace(({ model }) => model.world);
  const isDropped = useTrace(({ live }) => hop.trip.at < oldest(live.model.journal));
  if (isDropped) return <p>This request reused an old connection, whose history has been dropped.</p>;
  const { trip, failure } = hop;
  const rules = serviceRulesOf(world, trip);
  const lookup = hop === path.hops[0] ? lookupOf(path) : undefined;
  const toneOf = (stage: JourneyStep['stage']): Tone =>
    stage === step.stage ? 'current' : HOP_STAGES.indexOf(stage) < HOP_STAGES.indexOf(step.stage) ? 'plain' : 'skipped';
  const earlier = path.hops.slice(0, path.hops.indexOf(hop));
  const forwarder =
    present.processes.get(trip.from)?.program === 'cloud-load-balancer' ? 'Load balancer' : 'Intermediate server';
  const hasEnded = step.stage === 'arrive';
  const stopper = stopperOf(trip);
  const link = (address: string, isTaken: boolean): ReactNode => (
    <p className={css.link}>
      {isTaken && <small translate="no">{address}</small>}
      <Arrow tone={isTaken ? 'current' : 'plain'} />
    </p>
  );
  return (
    <div className={css.network}>
      <div className={css.column}>
        {earlier.length > 0 && (
          <Side direction="then" tone="plain">
            <Heading title="Client" />
            {earlier.slice(-MAX_EARLIER_HOPS).map((before) => (
              <p key={before.trip.connection}>
                <small>{`${clientName(present, before)} connected to ${before.trip.dialled}`}</small>
              </p>
            ))}
          </Side>
        )}
        {lookup && (
          <Side direction="name lookup" tone={toneOf('dns')}>
            <Heading program="coredns" title="DNS" isCurrent={step.stage === 'dns'} />
            <small translate="no">
              {lookup.does.replace(/^asked coredns\S+/, 'The client asked CoreDNS').replaceAll('.', '.\u200b')}
            </small>
          </Side>
        )}
        <Card tone={toneOf('connect')} className={css.stop}>
          <Heading title={earlier.length > 0 ? forwarder : 'Client'} />
          <p translate="no">{clientName(present, hop)}</p>
          {path.visit && <small translate="no">{`for ${path.visit.url}`}</small>}
        </Card>
      </div>
      {link(`to ${trip.dialled}`, step.stage !== 'dns')}
      {rules && <Rules {...{ world, rules }} destination={addressOf(trip)} tone={toneOf('rules')} />}
      {rules && link(`to ${addressOf(trip)}`, toneOf('rules') !== 'skipped' && rules.entrance !== undefined)}
      {hasEnded && stopper && (
        <>
          <div className={css.column}>
            <Card tone="failed" className={css.stop}>
              <Heading title={failure?.kind === 'policy' ? 'NetworkPolicy' : 'Filter rule'} />
              {failure?.kind === 'policy' && (
                <b translate="no">{listed(failure.policies.map(({ metadata }) => metadata?.name ?? ''))}</b>
              )}
              <p className={css.failure}>{`✗ ${stopper.does} on ${stopper.host}`}</p>
              <small translate="no">{stopper.comment}</small>
            </Card>
          </div>
          {link('', false)}
        </>
      )}
      <Destination
        {...{ world, hop }}
        isReached={hasEnded && !stopper}
        status={step.failed === undefined ? undefined : path.status}
      />
      {step.failed && path.reason.kind === 'no-name' && (
        <>
          {link('name lookup', true)}
          <div className={css.column}>
            <Card tone="failed" className={css.stop}>
              <Heading program="coredns" title="DNS" />
              <p className={css.failure}>{`✗ no address for ${path.reason.name}`}</p>
              {path.reason.outage && <small>No CoreDNS Pod is answering.</small>}
            </Card>
          </div>
        </>
      )}
    </div>
  );
}

/** A part that affects the request without being on its path. */
function Side({
  direction,
  tone,
  children,
}: {
  readonly direction: string;
  readonly tone: Tone;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <div className={css.side}>
      <Card tone={tone}>{children}</Card>
      <Link to="down" label={direction} />
    </div>
  );
}

function Rules({
  world,
  rules,
  destination,
  tone,
}: {
  readonly world: World;
  readonly rules: ServiceRules;
  readonly destination?: string;
  readonly tone: Tone;
}): ReactNode {
  const { host, service, entrance, endpoints, published } = rules;
  const outage = outageOf(world, host, 'kube-proxy');
  const picked = tone === 'skipped' ? undefined : destination;
  const shown = endpoints.filter((address, index) => index < MAX_ENDPOINTS || address === destination);
  return (
    <div className={`${css.column} ${css.wide}`}>
      <Side
        direction={outage ? 'not updating the rules' : 'writes the rules, carries no packets'}
        tone={outage ? 'failed' : 'plain'}
      >
        <TargetButton className={css.proxy} target={{ kind: 'component', host, program: 'kube-proxy' }}>
          <b>
            <ComponentIcon program="kube-proxy" />
            {`kube-proxy on ${host}${outage ? `: ${outage}` : ''}`}
          </b>
          <small>{`Endpoints in the API: ${listed(published.toSorted(), 3) || 'none'}`}</small>
        </TargetButton>
      </Side>
      <Card tone={tone} className={css.stop}>
        <Heading title={`iptables on ${host}`} isCurrent={tone === 'current'} />
        <small>
          {entrance
            ? `${entrance} of Service ${nameIn(service)}: pick 1 of ${endpoints.length}, at its targetPort`
            : `Service ${nameIn(service)}: no rule forwards this`}
        </small>
        {shown.map((address) => (
          <p key={address} className={css.endpoint} aria-current={address === picked} translate="no">
            {address}{' '}
            {published.includes(partsOfAddress(address).ip) ? (
              <small>{nameIn(podAt(world, address)?.pod ?? '')}</small>
            ) : (
              <span className={css.failure}>stale rule</span>
            )}
          </p>
        ))}
        {shown.length < endpoints.length && <small>{`and ${endpoints.length - shown.length} more`}</small>}
      </Card>
    </div>
  );
}

function Destination({
  world,
  hop: { trip, failure },
  isReached,
  status,
}: {
  readonly world: World;
  readonly hop: Hop;
  readonly isReached: boolean;
  readonly status: number | undefined;
}): ReactNode {
  const address = addressOf(trip);
  const pod = podAt(world, address);
  const { spec } = readAs('pods', world.pods.get(PREFIX.pods + (pod?.pod ?? '')));
  const ports =
    spec?.containers.flatMap((container) => container.ports?.map(({ containerPort }) => containerPort) ?? []) ?? [];
  const problem =
    trip.failed === 'refused'
      ? `nothing listens on port ${partsOfAddress(address).port}`
      : `connection failed (${trip.failed})`;
  return (
    <div className={css.column}>
      <Card tone={!isReached ? 'skipped' : failure ? 'failed' : 'current'} className={css.stop}>
        <Heading title={pod ? 'Pod' : 'Destination'} />
        <p translate="no">{pod ? `${nameIn(pod.pod)} on ${pod.node}` : failure ? address : peerName(world, trip.to)}</p>
        {pod?.state === 'gone' && <b className={css.failure}>no longer running</b>}
        {ports.length > 0 && <p>{`containerPort ${[...new Set(ports)].join(', ')}`}</p>}
        {!isReached && <small>not reached</small>}
        {isReached && <p className={failure ? css.failure : css.success}>{failure ? `✗ ${problem}` : '✓ connected'}</p>}
        {isReached && status !== undefined && <small>{`The request ended with HTTP ${status}.`}</small>}
      </Card>
    </div>
  );
}
