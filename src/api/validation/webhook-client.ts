// Checks how the API server reaches a webhook. Models apiserver/pkg/util/webhook/validation.go.
import { urlProblem } from '../cel/functions/url.ts';
import { dns1123Subdomain, portNumber } from '../names.ts';
import type { WebhookClientConfig, WebhookServiceReference } from '../types.gen.ts';
import { invalid, required, type FieldErrors } from './field.ts';

const FORM = '; desired format: https://host[/path]';

export function validateClientConfig({ url, service }: WebhookClientConfig, path: string): FieldErrors {
  if (url !== undefined && service === undefined) return validateUrl(url, `${path}.url`);
  if (url === undefined && service !== undefined) return validateService(service, `${path}.service`);
  return [required(path, 'exactly one of url or service is required')];
}

function validateUrl(url: string, field: string): FieldErrors {
  const [, scheme = '', user, host = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/is.exec(url) ?? [];
  const problem = host === '' || scheme === '' ? undefined : urlProblem(url);
  if (problem !== undefined) return [required(field, `url must be a valid URL: ${problem}${FORM}`)];
  const errors: FieldErrors = [];
  if (scheme.toLowerCase() !== 'https')
    errors.push(invalid(field, scheme, `'https' is the only allowed URL scheme${FORM}`));
  if (host === '') errors.push(invalid(field, host, `host must be specified${FORM}`));
  if (user !== undefined) errors.push(invalid(field, user, 'user information is not permitted in the URL'));
  if (fragment !== '') errors.push(invalid(field, fragment, 'fragments are not permitted in the URL'));
  if (query !== '') errors.push(invalid(field, query, 'query parameters are not permitted in the URL'));
  return errors;
}

function validateService(service: WebhookServiceReference, at: string): FieldErrors {
  const { name, namespace, port = 0, path = '' } = service;
  const errors: FieldErrors = [];
  if (name === '') errors.push(required(`${at}.name`));
  if (namespace === '') errors.push(required(`${at}.namespace`));
  const problems = portNumber(port);
  if (problems.length > 0) errors.push(invalid(`${at}.port`, port, `port is not valid: ${problems.join(', ')}`));
  return [...errors, ...pathProblems(path).map((problem) => invalid(`${at}.path`, path, problem))];
}

function pathProblems(path: string): string[] {
  if (path === '' || path === '/') return [];
  if (path === '//') return ['segment[0] may not be empty'];
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((segment, i) =>
      segment === ''
        ? [`segment[${i}] may not be empty`]
        : dns1123Subdomain(segment).map((problem) => `segment[${i}]: ${problem}`),
    ),
  ];
}
