import type { Gateway, HTTPRoute } from '../../api/gateway-api/types.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';
import { conditionText, serviceKey, sharesOf, stateOfRoute, targetText, troubleOfGateway } from '../gateway-state.ts';
import { GATEWAY_CLASSES, gatewayAt, routeAt, serviceOfGateway } from '../../observe/selectors/gateways.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { deadEndpointsOf, readyEndpoints, whyPending } from './service.ts';

const CONTROLLER = `${PREFIX.deployments}gateway-system/gateway-controller`;

/** Undefined: the key has neither a Gateway nor an HTTPRoute. */
export function answerOfGatewayApi(world: World, key: string): Answer | undefined {
  const [gateway, route] = [gatewayAt(world, key), routeAt(world, key)];
  return gateway === undefined ? route && answerOfRoute(world, route) : answerOfGateway(world, gateway);
}

function answerOfGateway(world: World, gateway: Gateway): Answer {
  const { addresses = [], listeners = [] } = gateway.status ?? {};
  const classes = storedUnder(world, GATEWAY_CLASSES).map(({ key }) => key.slice(GATEWAY_CLASSES.length));
  const service = serviceOfGateway(world, gateway);
  const details = [
    ...(classes.includes(gateway.spec.gatewayClassName) ? [] : [hintOnClasses(world, classes)]),
    ...(service !== undefined && addresses.length === 0 ? [whyPending(world, readAs('services', service))] : []),
    ...listeners.map(({ name, attachedRoutes }) => `Listener ${name} has ${counted(attachedRoutes, 'route')}.`),
  ];
  const trouble = troubleOfGateway(world, gateway);
  if (trouble !== undefined) return { bad: trouble.waits !== true, says: `${trouble.text}.`, details };
  const dead = service && deadEndpointsOf(world, service.key);
  if (dead !== undefined)
    return {
      bad: true,
      says: `Requests go to its controller's Pods, but ${dead.says}`,
      details: [dead.why, ...details],
    };
  const where = addresses.map(({ value }) => value).join(', ');
  // A status outlives the controller that wrote it.
  if (service === undefined)
    return { bad: false, says: `Its controller last reported it as working${where && ` at ${where}`}.`, details };
  return { bad: false, says: `It accepts requests at ${where}.`, details };
}

function hintOnClasses(world: World, classes: readonly string[]): string {
  if (classes.length > 0) return `Available GatewayClasses: ${classes.join(', ')}.`;
  return world.objects.has(CONTROLLER)
    ? 'The controller creates its class when it starts: kubectl -n gateway-system rollout restart deployment'
    : 'Install a controller: kubectl apply -f gateway-controller.yaml';
}

export function answerOfRoute(world: World, route: HTTPRoute): Answer {
  const { rules = [] } = route.spec;
  const { troubles } = stateOfRoute(world, route);
  const empty = rules
    .flatMap(sharesOf)
    .filter(({ percent }) => percent > 0)
    .flatMap((backend) => {
      const key = serviceKey(route, backend);
      // A controller that is running reports a missing Service itself.
      if (!world.objects.has(key)) return troubles.length > 0 ? [] : `Service ${backend.name} does not exist.`;
      return readyEndpoints(world, key) === 0 ? `Service ${backend.name} has no ready endpoints.` : [];
    });
  const isIdle = rules.some((rule) => targetText(rule) === 'no backend');
  const isBehind = route.status?.parents?.some(({ conditions }) =>
    conditions.some(({ observedGeneration = Infinity }) => observedGeneration < (route.metadata.generation ?? 0)),
  );
  const [says = 'Every rule either redirects or routes to a ready endpoint.', ...others] = new Set([
    ...troubles.map(({ text }) => `${text}.`),
    ...empty,
    ...(isIdle ? ['A rule has no backend with a weight above 0.'] : []),
    ...(isBehind === true ? ['Its controller has not reported on its last change yet.'] : []),
  ]);
  const ruleTexts = rules.map(
    (rule, i) => `Rule ${i + 1} routes ${conditionText(rule) || 'all requests'} to ${targetText(rule)}.`,
  );
  const bad = troubles.some(({ waits }) => waits !== true) || empty.length > 0 || isIdle;
  return { bad, says, details: [...others, ...ruleTexts] };
}
