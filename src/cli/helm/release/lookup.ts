import { limitText } from '../../../lib/limits.ts';
import { Discovery, pathTo } from '../../kubectl/discovery.ts';
import { apiVersionOf, list } from '../../kubectl/object.ts';
import type { Chart, Rendered, RenderOptions } from '../chart/chart.ts';
import { renderChart } from '../chart/render.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { messageOf } from '../failure.ts';
import { ignoreNotFound, request, serverVersion } from './client.ts';

const MAX_RENDER_PASSES = 10;
const MAX_LOOKUPS = 1_000;

type Query = Parameters<NonNullable<RenderOptions['lookup']>>;

/** What templates see as `.Capabilities`. */
export async function clusterCapabilities(context: Context): Promise<Partial<RenderOptions>> {
  const kubeVersion = await serverVersion(context);
  const resources = await new Discovery(context.kube().server).refresh();
  const apiVersions = resources.flatMap(({ group, version, kind, subresourceKinds = [] }) => {
    const apiVersion = apiVersionOf(group, version);
    return [apiVersion, ...[kind, ...subresourceKinds].map((name) => `${apiVersion}/${name}`)];
  });
  return { kubeVersion, apiVersions: [...new Set(apiVersions)] };
}

/**
 * The renderer is synchronous, so `lookup` can't wait for the cluster. Each pass collects the queries that it couldn't answer, and
 * only a pass that missed none counts, whether it succeeds or fails. All passes share one seed.
 */
export async function renderWithLookup(context: Context, chart: Chart, options: RenderOptions): Promise<Rendered> {
  const answers = new Map<string, unknown>();
  for (let pass = 0; pass < MAX_RENDER_PASSES; pass++) {
    const missed = new Map<string, Query>();
    const lookup = (...query: Query): unknown => {
      const key = JSON.stringify(query);
      if (!answers.has(key)) missed.set(key, query);
      const answer = answers.get(key);
      if (answer instanceof HelmError) throw answer;
      return answer;
    };
    try {
      const rendered = renderChart(chart, { ...options, lookup });
      if (missed.size === 0) return rendered;
    } catch (error) {
      if (missed.size === 0 || !(error instanceof HelmError)) throw error;
    }
    if (answers.size + missed.size > MAX_LOOKUPS) throw new HelmError(limitText(`${MAX_LOOKUPS} lookups in a chart`));
    for (const [key, query] of missed)
      answers.set(key, await fetchObject(context, query).catch((error) => new HelmError(messageOf(error))));
  }
  throw new HelmError(limitText(`${MAX_RENDER_PASSES - 1} lookups that depend on each other`));
}

async function fetchObject(context: Context, [apiVersion, kind, namespace, name]: Query): Promise<unknown> {
  const discovery = new Discovery(context.kube().server);
  const resource = await discovery.findKind(apiVersion, kind);
  if (resource === undefined)
    throw new HelmError(
      `unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}: the server could not find the requested resource`,
    );
  const found = await request(context, 'Get', pathTo(resource, encodeURIComponent(namespace), name)).catch(
    ignoreNotFound,
  );
  if (found === undefined || name !== '') return found;
  return { ...found, items: list(found, 'items').map((item) => ({ apiVersion, kind, ...item })) };
}
