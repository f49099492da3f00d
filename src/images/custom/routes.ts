// Responds to a request as the `routes` of image.yaml describe.
import {
  pathOfRoute,
  type Application,
  type DescribedResponse,
  type Fallible,
  type Route,
} from '../../oci/application.ts';
import type { CustomImage } from '../../oci/custom-image.ts';
import { placeholdersIn } from '../../api/image-file/placeholders.ts';
import type { Page, Visit } from '../apps/service.ts';
import { callDependency, count } from './dependencies.ts';
import { escapeFor, escapeInUrl, render, Unavailable, type Scope } from './template.ts';

/** A call or a counter that a route needs. */
interface Step {
  /** Its key in `Scope.results`. */
  readonly key: string;
  /** The placeholder has a default, so the route responds even if the step fails. */
  readonly isOptional: boolean;
  readonly failure: Fallible['failure'];
  run(): Promise<string>;
}

/** Calls come first, so a request that fails in a call counts nothing. */
function stepsOf({ dependencies = {}, counters = {} }: Application, route: Route, visit: Visit): readonly Step[] {
  const callStep = (name: string, isOptional: boolean): Step => {
    const dependency = dependencies[name] ?? {};
    const failure = { status: 502, ...dependency.failure };
    return { key: `call:${name}`, isOptional, failure, run: () => callDependency(visit, dependency) };
  };
  const counterStep = (name: string, isOptional: boolean, increments: boolean): Step => {
    const given = counters[name] ?? 'memory';
    const counter = given === 'memory' ? {} : given;
    const run = (): Promise<string> => count(visit, name, counter, increments);
    return { key: `counter:${name}`, isOptional, failure: counter.failure, run };
  };
  const inserted = placeholdersIn(route.html ?? route.text);
  const [calls, counts] = [
    inserted.filter(({ kind }) => kind === 'call'),
    inserted.filter(({ kind }) => kind === 'counter'),
  ];
  return [
    ...[route.call ?? []].flat().map((name) => callStep(name, false)),
    ...calls.map(({ name, fallback }) => callStep(name, fallback !== undefined)),
    ...[route.increment ?? []].flat().map((name) => counterStep(name, false, true)),
    ...counts.map(({ name, fallback }) => counterStep(name, fallback !== undefined, false)),
  ];
}

const singleLine = (text: string): string => text.trim().replace(/[\r\n]+/g, ' ');

function pageOf({ status, type, html, text = '', redirect }: DescribedResponse, scope: Scope): Page {
  if (redirect !== undefined)
    return { status: status ?? 303, headers: { location: singleLine(render(redirect, scope, escapeInUrl)) }, text: '' };
  const contentType = type ?? `text/${html === undefined ? 'plain' : 'html'}; charset=utf-8`;
  const escape = escapeFor(html === undefined ? contentType : 'text/html');
  return { status: status ?? 200, type: contentType, text: render(html ?? text, scope, escape) };
}

async function respond(application: Application, route: Route, visit: Visit): Promise<Page> {
  const results = new Map<string, string>();
  const errors = new Map<string, string>();
  for (const { key, isOptional, failure = {}, run } of stepsOf(application, route, visit)) {
    try {
      if (!results.has(key) && !errors.has(key)) results.set(key, await run());
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      errors.set(key, error.message);
      const line = render(failure.log ?? 'error: ${error}', { visit, error: error.message });
      await visit.task.printError(`${singleLine(line)}\n`);
    }
    const error = errors.get(key);
    if (error !== undefined && !isOptional)
      return pageOf({ status: 500, text: '${error}\n', ...failure }, { visit, error });
  }
  return pageOf(route, { visit, results });
}

/** Returns undefined if the request is for `responses` and `calls`, which also give the 404. */
export function routedAnswer(image: CustomImage, visit: Visit): Promise<Page> | Page | undefined {
  const { routes = {}, responses, calls } = image;
  if (Object.hasOwn(responses, visit.path) || Object.hasOwn(calls, visit.path)) return undefined;
  const method = visit.method === 'HEAD' ? 'GET' : visit.method;
  const key = [`${method} ${visit.path}`, visit.path, `${method} *`, '*'].find((each) => Object.hasOwn(routes, each));
  const route = key === undefined ? undefined : routes[key];
  if (route === undefined) {
    const allowed = Object.keys(routes).flatMap((each) => (pathOfRoute(each) === visit.path ? each.split(' ', 1) : []));
    if (allowed.length === 0) return undefined;
    return { status: 405, headers: { allow: allowed.join(', ') }, text: '405 method not allowed\n' };
  }
  return respond(image, typeof route === 'string' ? { text: route } : route, visit).catch(async (error: unknown) => {
    if (!(error instanceof Unavailable)) throw error;
    await visit.task.printError(`error: ${error.message}\n`);
    return { status: 500, text: `${error.message}\n` };
  });
}
