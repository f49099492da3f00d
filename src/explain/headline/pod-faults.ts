import { resultOf } from '../../api/visitors.ts';
import { parseUrl } from '../../lib/url.ts';
import { ongoingHarm } from '../../observe/diagnosis/harm.ts';
import type { Impact } from '../../observe/diagnosis/fault-impact.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { podsInApi } from '../../observe/model/pods.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { attribute } from '../causes/attribution.ts';
import { impactTexts } from '../impact-texts.ts';
import { scaleUpText } from './autoscalers.ts';
import { countText, symptomText, withCause } from './failed-visits.ts';
import { Rank, sentences, type Headline, type Moment } from './headline.ts';

/** Requests of visitors or the browser that an active fault on Pods is spoiling. */
export function ofOngoingHarm(moment: Moment): Headline | undefined {
  const harm = ongoingHarm(moment, moment.now)[0];
  return harm && ofImpact(moment, harm.visit, harm.impact, harm.isPartial);
}

function ofImpact(moment: Moment, visit: VisitRecord, impact: Impact, isPartial: boolean): Headline {
  const attribution = attribute(moment, visit);
  const result = resultOf(visit);
  const isSlow = result === 'slow';
  const path = parseUrl(visit.url)?.path ?? '/';
  const requests = `${isPartial ? 'Some requests' : 'Requests'}${path === '/' ? '' : ` to ${path}`}`;
  const isReady = podsInApi(moment.world).every(
    ({ namespace, shape, hasChip }) => isSystem(namespace) || shape === 'running' || hasChip,
  );
  const counted = withCause(moment, attribution);
  const hasOtherCauses = [...(counted.otherVisits?.visits ?? [])].some((other) => resultOf(other) === result);
  const count = isSlow
    ? countText(counted, result) || `The last one took ${span(visit.took)}.`
    : (isPartial || hasOtherCauses) && countText(counted, result);
  return {
    topic: isSlow ? 'visits-slow' : 'visits-fail',
    rank: Rank.traffic,
    bad: true,
    says: `${requests} are ${symptomText(visit)}${isReady && !hasOtherCauses ? ', although every Pod is Ready' : ''}.`,
    more: sentences(impactTexts(impact)[0], (impact.server && scaleUpText(moment, impact.server)) ?? count),
    subject: { kind: 'request', id: visit.cause ?? '' },
    origin: attribution.origin,
  };
}
