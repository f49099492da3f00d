import type { HTTPRoute } from '../../api/gateway-api/types.ts';
import { answerOfRoute } from '../answers/gateway.ts';
import { conditionText, stateOfRoute, targetText, troubleOfGateway } from '../gateway-state.ts';
import { gatewayAt, GATEWAYS, ROUTES, routesIn } from '../../observe/selectors/gateways.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { object, Rank, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { failedVisits, recentVisits, visitsText } from './visits.ts';

/** Gateways and HTTPRoutes: where requests go, and why some fail. */
export const gateways: HeadlineRule = (moment) => [
  ...storedUnder(moment.world, GATEWAYS).flatMap(({ key }) => ofGateway(moment, key) ?? []),
  ...routesIn(moment.world)
    .reverse()
    .map(([key, route]) => ofRoute(moment, key, route)),
];

function problem(moment: Moment, key: string, says: string, why: string, waits: boolean): Headline {
  const failed = failedVisits(moment);
  const rank = failed === '' || waits ? Rank.lasting : Rank.traffic;
  return { topic: 'gateway-fails', rank, bad: !waits, says, more: `${why} ${failed}`.trim(), subject: object(key) };
}

function ofGateway(moment: Moment, key: string): Headline | undefined {
  const gateway = gatewayAt(moment.world, key);
  const trouble = gateway && troubleOfGateway(moment.world, gateway);
  if (gateway === undefined || trouble === undefined) return undefined;
  const waits = trouble.waits === true;
  const says = `Gateway ${gateway.metadata.name} ${waits ? 'is not ready' : 'has a problem'}.`;
  return problem(moment, key, says, `${trouble.text}.`, waits);
}

function ofRoute(moment: Moment, key: string, route: HTTPRoute): Headline {
  const { world, history } = moment;
  const name = `HTTPRoute ${route.metadata.name}`;
  const { bad, says: why } = answerOfRoute(world, route);
  if (bad) return problem(moment, key, `${name} has a problem.`, why, false);
  if (stateOfRoute(world, route).gateways.length === 0) return problem(moment, key, `${name} is not ready.`, why, true);
  // After a change of the route, the failures of its older version say nothing about it.
  const recent = new Set(recentVisits(moment).map(({ cause }) => cause));
  const error = history.routings.items.findLast(
    ({ cause, rule, result, status }) =>
      status >= 500 &&
      (result === 'forwarded' || result === 'no-answer') &&
      ROUTES + (rule?.route ?? '') === key &&
      rule?.generation === route.metadata.generation &&
      recent.has(cause),
  );
  if (error?.backend !== undefined) {
    const does = error.result === 'forwarded' ? `is returning ${error.status}` : 'is not responding';
    const isInjected = history.faultHits.items.some(
      ({ cause, effect }) => cause === error.cause && effect === 'http-error',
    );
    const failure = isInjected ? `but a fault made them fail with ${error.status}` : `which ${does}`;
    const says = `${name} sends requests to Service ${error.backend.service.replace(/.*\//, '')}, ${failure}.`;
    const subject = { kind: 'request', id: error.cause ?? '' } as const;
    return { topic: 'backend-fails', rank: Rank.traffic, bad: true, says, more: failedVisits(moment), subject };
  }
  const { rules = [] } = route.spec;
  const main = rules.find((rule) => conditionText(rule) === '') ?? rules[0] ?? {};
  const says = `${name} sends ${conditionText(main) || 'requests'} to ${targetText(main)}.`;
  return {
    topic: 'route',
    rank: Rank.routine,
    bad: false,
    says,
    more: visitsText(moment, 'Requests are succeeding.'),
    subject: object(key),
  };
}
