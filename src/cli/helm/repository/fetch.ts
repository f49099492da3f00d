import { unsupportedPluginOf, unsupportedPluginText } from '../../../api/network-plugins.ts';
import { followUrl, parseUrl, type Url } from '../../../lib/url.ts';
import { SECOND, SYSTEM_AUTHORITIES } from '../../../sim/env.ts';
import { RpcFailure, type HttpResponse } from '../../../sim/net/http.ts';
import { fetchUrl, reasonPhrase, redirectOf } from '../../../unix/commands/fetch.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Task } from '../../../unix/task.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import type { DownloadResult } from './downloads.ts';

const MAX_REDIRECTS = 10;
const CONNECTION = { timeout: 120 * SECOND, connectTimeout: 30 * SECOND, tls: { authorities: SYSTEM_AUTHORITIES } };

export const OWN_REPOSITORY = 'https://charts.kubarium.example';

/** Reads a URL from the simulated network, or through the page if it names a file on GitHub. */
export async function fetchText({ task, downloads }: Context, address: string): Promise<string> {
  if (downloads.covers(address)) {
    const body = bodyOf(await task.wait(downloads.file(address)), address);
    if (body === undefined) throw new HelmError(`failed to fetch ${address} : 404 Not Found`);
    return body;
  }
  let url = parseUrl(address);
  for (let redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
    if (url === undefined) throw new HelmError(`invalid URL format: ${address}`);
    const response = await get(task, url, address);
    if (response.status === 200) return response.body;
    const location = redirectOf(response);
    if (location === undefined)
      throw new HelmError(`failed to fetch ${address} : ${response.status} ${reasonPhrase(response.status)}`);
    url = followUrl(url, location);
  }
  throw new HelmError(`Get "${address}": stopped after ${MAX_REDIRECTS} redirects`);
}

async function get(task: Task, url: Url, address: string): Promise<HttpResponse> {
  const ip = await findHost(task, url.host);
  if (ip === undefined) throw new HelmError(`Get "${address}": dial tcp: lookup ${url.host}: no such host`);
  try {
    return await fetchUrl(task, { method: 'GET', url, ip, headers: {}, body: '', ...CONNECTION });
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    // All sites of the simulated internet share one certificate, which has hundreds of names.
    const reason = error.message.replace(/is valid for .{500,}, not /, 'is not valid for ');
    throw new HelmError(`Get "${address}": ${reason}`);
  }
}

/** The body of a download from the real internet, or undefined for a 404. */
export function bodyOf(result: DownloadResult, address: string): string | undefined {
  const failure = (reason: string): HelmError => new HelmError(`failed to fetch ${address} : ${reason}`);
  if (result === undefined)
    throw failure(`there is no connection to GitHub. The charts at ${OWN_REPOSITORY} work offline`);
  if ('failure' in result) throw failure(result.text);
  if (result.status === 404) return undefined;
  if (result.status !== 200) throw failure(result.statusText);
  return result.body;
}

/** Explains the way around an address on the real internet. Addresses of the simulated network keep their plain error. */
export function unreachable(address: string, message: string): HelmError {
  const plugin = unsupportedPluginOf(address);
  if (plugin !== undefined) return new HelmError(unsupportedPluginText(plugin));
  if (address.startsWith(OWN_REPOSITORY) || /^https?:\/\/(?:localhost|[\d.]+)(?:[:/]|$)/.test(address))
    return new HelmError(message);
  return new HelmError(`${message}
A web page can't read most chart repositories. Kubarium supports ${OWN_REPOSITORY} and the repositories of Bitnami, podinfo, ingress-nginx, Prometheus, Grafana and Argo.
For any other chart, download it to your computer, drop its folder or .tgz file on this page, and run "helm install NAME ./CHART".`);
}
