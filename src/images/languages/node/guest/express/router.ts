// Express's router: a list of routes and middleware that a request passes in order.
import { METHODS } from '../net/wire.ts';
import type { Next, Request, Response } from './messages.ts';
import { matcherOf, type Match, type Matcher, type RoutePath } from './route-path.ts';

export type Middleware = (request: Request, response: Response, next: Next) => unknown;
/** Express tells it from other middleware by its four parameters. */
type ErrorHandler = (error: unknown, request: Request, response: Response, next: Next) => unknown;
type Handler = Middleware | ErrorHandler;
type Argument = RoutePath | Handler | readonly Handler[];

interface Route {
  readonly path: RoutePath;
  /** The method `ALL` matches every request. */
  readonly steps: { readonly method: string; readonly handler: Handler }[];
}

type Layer = { readonly match: Matcher } & ({ readonly route: Route } | { readonly handler: Handler });

export interface RouterMethods {
  use(...args: Argument[]): unknown;
  route(path: RoutePath): object;
}

const VERBS = ['ALL', ...METHODS];

/** Gives `self` the methods `use`, `route`, `get`, `post` and so on. Returns the middleware that runs them. */
export function addRouter(self: object, mergesParams: boolean): Middleware {
  const layers: Layer[] = [];
  const addRoute = (path: RoutePath): Route => {
    const route = { path, steps: [] };
    layers.push({ match: matcherOf(path, false), route });
    return route;
  };
  const methods: RouterMethods = {
    use(...args) {
      const [first, ...rest] = args;
      const match = matcherOf(isPath(first) ? first : '/', true);
      for (const handler of handlersOf(isPath(first) ? rest : args)) layers.push({ match, handler });
      return self;
    },
    route(path) {
      const route = addRoute(path);
      const chain: Record<string, unknown> = {};
      for (const method of VERBS)
        chain[method.toLowerCase()] = (...args: Argument[]) => (addSteps(route, method, args), chain);
      return chain;
    },
  };
  const verbs = VERBS.map((method) => [
    method.toLowerCase(),
    (path: RoutePath, ...args: Argument[]) => (addSteps(addRoute(path), method, args), self),
  ]);
  Object.assign(self, methods, Object.fromEntries(verbs));
  return (request, response, done) => dispatch(layers, mergesParams, request, response, done);
}

const isPath = (value: unknown): value is RoutePath =>
  typeof [value].flat(Infinity)[0] !== 'function' && Boolean(value);
const isHandler = (value: unknown): value is Handler => typeof value === 'function';
const isErrorHandler = (handler: Handler): handler is ErrorHandler => handler.length === 4;
const isMiddleware = (handler: Handler): handler is Middleware => handler.length < 4;

function handlersOf(args: readonly unknown[]): Handler[] {
  const all = args.flat(Infinity);
  if (all.length === 0) throw new TypeError('argument handler is required');
  if (!all.every(isHandler)) throw new TypeError('argument handler must be a function');
  return all;
}

function addSteps(route: Route, method: string, args: readonly Argument[]): void {
  for (const handler of handlersOf(args)) route.steps.push({ method, handler });
}

function dispatch(layers: readonly Layer[], merges: boolean, request: Request, response: Response, done: Next): void {
  const { baseUrl = '', params, next: outer } = request;
  const allowed = new Set<string>();
  let index = 0;
  /** The address before a mounted handler got only its own part of it. */
  let fullUrl: string | undefined;

  const leave: Next = (error) => {
    Object.assign(request, { params, next: outer });
    if (error || allowed.size === 0) return done(error);
    const list = [...allowed].sort().join(', ');
    response.setHeader('allow', list).setHeader('content-type', 'text/plain').end(list);
  };
  const enter = (layer: Layer, match: Match, error: unknown): void => {
    request.params = merges ? { ...params, ...match.params } : match.params;
    if ('route' in layer) return runRoute(layer.route, request, response, next);
    if (match.path !== '') {
      fullUrl = request.url;
      request.url = fullUrl.slice(match.path.length).replace(/^\/?/, '/');
      request.baseUrl = baseUrl + match.path.replace(/\/$/, '');
    }
    run(layer.handler, error, request, response, next);
  };
  const next: Next = (given) => {
    Object.assign(request, { url: fullUrl ?? request.url, baseUrl, next });
    fullUrl = undefined;
    if (given === 'router') return leave();
    let error = given === 'route' ? undefined : given;
    for (let layer = layers[index++]; layer !== undefined; layer = layers[index++]) {
      if ('route' in layer ? error : Boolean(error) !== isErrorHandler(layer.handler)) continue;
      let match: Match | undefined;
      try {
        match = layer.match(request.path);
      } catch (problem) {
        error ||= problem;
      }
      if (match === undefined) continue;
      if (!('route' in layer) || stepsFor(layer.route, request).length > 0) return enter(layer, match, error);
      if (request.method !== 'OPTIONS') continue;
      for (const { method } of layer.route.steps) allowed.add(method);
      if (allowed.has('GET')) allowed.add('HEAD');
    }
    leave(error);
  };
  next();
}

function stepsFor({ steps }: Route, { method }: Request): Route['steps'] {
  const wanted = method === 'HEAD' && !steps.some((step) => step.method === 'HEAD') ? 'GET' : method;
  return steps.filter((step) => step.method === wanted || step.method === 'ALL');
}

function runRoute(route: Route, request: Request, response: Response, done: Next): void {
  const steps = stepsFor(route, request);
  const next: Next = (error) => {
    const step = error === 'route' || error === 'router' ? undefined : steps.shift();
    if (step === undefined) done(error);
    else run(step.handler, error, request, response, next);
  };
  request.route = { path: route.path };
  next();
}

/** An exception or a rejected promise becomes the request's error. */
function run(handler: Handler, error: unknown, request: Request, response: Response, next: Next): void {
  try {
    let result: unknown;
    if (error && isErrorHandler(handler)) result = handler(error, request, response, next);
    else if (!error && isMiddleware(handler)) result = handler(request, response, next);
    else return next(error);
    if (result instanceof Promise) result.catch((problem: unknown) => next(problem || new Error('Rejected promise')));
  } catch (problem) {
    next(problem);
  }
}
