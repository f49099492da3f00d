// Models pkg/controller/podautoscaler.
import { withCondition } from '../../../api/conditions.ts';
import { parseQuantity } from '../../../api/quantity.ts';
import { matchesLabels, parseSelector, SelectorError } from '../../../api/selector.ts';
import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  MetricStatus,
  Pod,
  Scale,
} from '../../../api/types.gen.ts';
import { ApiError } from '../../../client/client.ts';
import { keyOf, type ControllerContext, type ControllerProgram } from '../../../client/controller/controller.ts';
import { discover } from '../../../client/discovery.ts';
import { logError } from '../../../client/klog.ts';
import { errorText } from '../../../client/request-failure.ts';
import { HorizontalPodAutoscalers, Pods, type Resource } from '../../../client/resources.ts';
import { traceChange } from '../../../client/controller/reconcile-note.ts';
import { createWorkQueue } from '../../../client/work-queue.ts';
import { parseDuration } from '../../../lib/duration.ts';
import { deepEqual } from '../../../lib/json.ts';
import { formatTime } from '../../../lib/time.ts';
import { MINUTE, SECOND, type Micros } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Settings } from './horizontal-pod-autoscaler/calculator.ts';
import { desiredReplicas, type Desired } from './horizontal-pod-autoscaler/desired.ts';
import { limited, noteChange, type History } from './horizontal-pod-autoscaler/limits.ts';

const NAME = 'horizontal-pod-autoscaler-controller';
const FLAG = 'horizontal-pod-autoscaler';
const WORKERS = 5;

export const horizontalPodAutoscalerController: ControllerProgram = {
  name: NAME,
  start(context) {
    const { env, informers, flags } = context;
    const durationOf = (flag: string, fallback: Micros): Micros => {
      const text = flags.get(`${FLAG}-${flag}`);
      return text === undefined ? fallback : parseDuration(text);
    };
    const period = durationOf('sync-period', 15 * SECOND);
    const tolerance = Number(flags.get(`${FLAG}-tolerance`) ?? 0.1);
    const controller = new Autoscaling(context, durationOf('downscale-stabilization', 5 * MINUTE), {
      tolerance: { up: tolerance, down: tolerance },
      initialization: durationOf('cpu-initialization-period', 5 * MINUTE),
      readinessDelay: durationOf('initial-readiness-delay', 30 * SECOND),
    });
    const autoscalers = informers.for(HorizontalPodAutoscalers);
    informers.for(Pods);
    const waiting = new Set<string>();
    /** Each autoscaler gets one turn in a period, however often it changes. */
    const schedule = (key: string): void => {
      if (waiting.has(key)) return;
      waiting.add(key);
      env.after(period, () => {
        waiting.delete(key);
        queue.add(key);
      });
    };
    const queue = createWorkQueue(env, {
      name: NAME,
      workers: WORKERS,
      async work(key) {
        const autoscaler = autoscalers.get(key);
        if (autoscaler === undefined) return controller.forget(key);
        schedule(key);
        await controller.reconcile(key, autoscaler);
      },
    });
    autoscalers.onChange((object, old) => {
      const either = object ?? old;
      if (either !== undefined) schedule(keyOf(either));
    });
  },
};

/** The new status while a pass composes it. */
interface Draft {
  readonly autoscaler: HorizontalPodAutoscaler;
  conditions: readonly HorizontalPodAutoscalerCondition[];
}

/** A custom resource can have any text as its selector. */
function selectorProblem(text: string): string | undefined {
  try {
    parseSelector(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    return `couldn't convert selector into a corresponding internal selector object: ${error.message}`;
  }
}

class Refusal extends Error {}

class Autoscaling {
  readonly #context: ControllerContext;
  readonly #window: Micros;
  readonly #settings: Settings;
  readonly #events: ReturnType<ControllerContext['recorder']>;
  readonly #histories = new Map<string, History>();
  readonly #selectors = new Map<string, string>();
  #kinds: readonly Resource[] = [];

  constructor(context: ControllerContext, window: Micros, settings: Settings) {
    this.#context = context;
    this.#window = window;
    this.#settings = settings;
    this.#events = context.recorder('horizontal-pod-autoscaler');
  }

  forget(key: string): void {
    this.#histories.delete(key);
    this.#selectors.delete(key);
  }

  async reconcile(key: string, autoscaler: HorizontalPodAutoscaler): Promise<void> {
    const draft: Draft = { autoscaler, conditions: autoscaler.status?.conditions ?? [] };
    try {
      await this.#scale(key, draft);
    } catch (error) {
      if (!(error instanceof Refusal) && !(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      logError(this.#context.env, 'horizontal.go:275', 'Unhandled Error', errorText(error), {
        logger: 'UnhandledError',
      });
    }
  }

  async #scale(key: string, draft: Draft): Promise<void> {
    const { autoscaler } = draft;
    const { spec } = autoscaler;
    const { resource, scale } = await this.#readScale(draft);
    this.#set(
      draft,
      'AbleToScale',
      true,
      'SucceededGetScale',
      "the HPA controller was able to get the target's current scale",
    );
    const current = scale.spec?.replicas ?? 0;
    const now = this.#context.env.now();
    const history = this.#histories.get(key) ?? { recommendations: [{ replicas: current, at: now }], changes: [] };
    this.#histories.set(key, history);
    const minimum = spec.minReplicas ?? 1;
    const note = { type: 'autoscale', uid: autoscaler.metadata.uid ?? '', current } as const;
    if (current === 0) {
      const message = 'scaling is disabled since the replica count of the target is zero';
      this.#set(draft, 'ScalingActive', false, 'ScalingDisabled', message);
      return this.#write(draft, { current, desired: 0, metrics: null });
    }
    if (current > spec.maxReplicas || current < minimum) {
      const [desired, which] =
        current < minimum ? [minimum, 'below Spec.MinReplicas'] : [spec.maxReplicas, 'above Spec.MaxReplicas'];
      const reason = `Current number of replicas ${which}`;
      this.#context.env.trace({ ...note, replicas: desired });
      return this.#rescale(draft, resource, scale, { current, desired, metrics: null, reason }, history);
    }
    const found = await this.#desired(key, draft, scale, current);
    const wanted = found.replicas;
    const result = limited(autoscaler, history, { current, wanted, now, window: this.#window });
    this.#set(draft, 'AbleToScale', true, ...result.stable);
    this.#set(draft, 'ScalingLimited', result.limited, ...result.limit);
    const { metric: name, arithmetic } = found;
    this.#context.env.trace({
      ...note,
      ...(arithmetic === undefined ? {} : { metric: { name, replicas: wanted, arithmetic } }),
      stabilized: result.stabilized,
      ...(result.limited ? { limit: result.limit[0] } : {}),
      replicas: result.replicas,
    });
    const change = { current, desired: result.replicas, metrics: found.statuses };
    if (result.replicas === current) return this.#write(draft, change);
    const reason =
      wanted > current ? `${found.metric} above target` : wanted < current ? 'All metrics below target' : '';
    await this.#rescale(draft, resource, scale, { ...change, reason }, history);
  }

  async #resource(apiVersion: string, kind: string): Promise<Resource | undefined> {
    const find = (): Resource | undefined =>
      this.#kinds.find((each) => each.kind === kind && each.group === groupOf(apiVersion));
    if (find() === undefined) this.#kinds = (await discover(this.#context.client)).resources;
    return find();
  }

  async #readScale(draft: Draft): Promise<{ readonly resource: Resource; readonly scale: Scale }> {
    const { metadata, spec } = draft.autoscaler;
    const { kind, name } = spec.scaleTargetRef;
    const { apiVersion = '' } = spec.scaleTargetRef;
    try {
      const resource = await this.#resource(apiVersion, kind);
      if (resource === undefined) throw new Refusal(`no matches for kind "${kind}" in group "${groupOf(apiVersion)}"`);
      const scale: unknown = await this.#context.client.get(resource, `${name}/scale`, metadata.namespace);
      return { resource, scale: scale as Scale };
    } catch (error) {
      if (!(error instanceof Refusal) && !(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      const text = errorText(error);
      // A custom kind may have another version now.
      this.#kinds = this.#kinds.filter((each) => each.isCustom !== true || each.kind !== kind);
      this.#event(draft, 'Warning', 'FailedGetScale', text);
      this.#set(
        draft,
        'AbleToScale',
        false,
        'FailedGetScale',
        `the HPA controller was unable to get the target's current scale: ${text}`,
      );
      const { currentReplicas = 0, desiredReplicas = 0, currentMetrics = null } = draft.autoscaler.status ?? {};
      await this.#write(draft, { current: currentReplicas, desired: desiredReplicas, metrics: currentMetrics });
      throw new Refusal(`failed to query scale subresource for ${kind}/${metadata.namespace ?? ''}/${name}: ${text}`);
    }
  }

  /** Throws if the metrics do not allow a decision. */
  async #desired(key: string, draft: Draft, scale: Scale, current: number): Promise<Desired> {
    const { autoscaler } = draft;
    const { env, client } = this.#context;
    const selector = scale.status?.selector ?? '';
    const pods = this.#podsOf(key, draft, selector);
    const settings = withOwnTolerance(this.#settings, autoscaler);
    const resourceOf = async ({ apiVersion = 'v1', kind }: CrossVersionObjectReference): Promise<string> => {
      const { plural = kind.toLowerCase(), group = '' } = (await this.#resource(apiVersion, kind)) ?? {};
      return group === '' ? plural : `${plural}.${group}`;
    };
    const target = { client, pods: pods ?? [], selector, current, now: env.now(), settings, resourceOf };
    const found = pods === undefined ? undefined : await desiredReplicas(autoscaler, target);
    for (const { reason, message } of found?.failures ?? []) this.#event(draft, 'Warning', reason, message);
    const [first] = found?.failures ?? [];
    const all = autoscaler.spec.metrics?.length ?? 0;
    if (found !== undefined && (first === undefined || (found.failures.length < all && found.replicas >= current))) {
      const message = `the HPA was able to successfully calculate a replica count from ${found.metric}`;
      this.#set(draft, 'ScalingActive', true, 'ValidMetricFound', message);
      return found;
    }
    if (found !== undefined && first !== undefined)
      this.#set(
        draft,
        'ScalingActive',
        false,
        first.reason,
        `the HPA was unable to compute the replica count: ${first.message}`,
      );
    const desired = autoscaler.status?.desiredReplicas ?? 0;
    await this.#write(draft, { current, desired, metrics: found?.statuses ?? null });
    const problem =
      found === undefined || first === undefined
        ? (draft.conditions.find(({ type }) => type === 'ScalingActive')?.message ?? '')
        : `invalid metrics (${found.failures.length} invalid out of ${all}), first error is: ${first.error}`;
    this.#event(draft, 'Warning', 'FailedComputeMetricsReplicas', problem);
    throw new Refusal(
      `failed to compute desired number of replicas based on listed metrics for ${referenceOf(autoscaler)}: ${problem}`,
    );
  }

  /** Undefined: the selector is not usable, and the condition says why. */
  #podsOf(key: string, draft: Draft, selector: string): readonly Pod[] | undefined {
    const { namespace = '' } = draft.autoscaler.metadata;
    if (selector === '') {
      this.#event(draft, 'Warning', 'SelectorRequired', 'selector is required');
      this.#set(draft, 'ScalingActive', false, 'InvalidSelector', "the HPA target's scale is missing a selector");
      return undefined;
    }
    const problem = selectorProblem(selector);
    if (problem !== undefined) {
      this.#event(draft, 'Warning', 'InvalidSelector', problem);
      this.#set(draft, 'ScalingActive', false, 'InvalidSelector', problem);
      return undefined;
    }
    this.#selectors.set(key, selector);
    const select = (text: string): readonly Pod[] => {
      const parsed = parseSelector(text);
      return this.#context.cache.list(Pods, namespace).filter(({ metadata }) => matchesLabels(parsed, metadata.labels));
    };
    const pods = select(selector);
    const others = [...this.#selectors].filter(([other, text]) => {
      if (other === key || !other.startsWith(`${namespace}/`)) return false;
      return select(text).some((pod) => pods.includes(pod));
    });
    if (others.length === 0) return pods;
    // Upstream prints them in random order.
    const rivals = [key, ...others.map(([other]) => other)].sort().join(' ');
    const message = `pods by selector ${selector} are controlled by multiple HPAs: [${rivals}]`;
    this.#event(draft, 'Warning', 'AmbiguousSelector', message);
    this.#set(draft, 'ScalingActive', false, 'AmbiguousSelector', message);
    return undefined;
  }

  async #rescale(
    draft: Draft,
    resource: Resource,
    scale: Scale,
    change: Change & { readonly reason: string },
    history: History,
  ): Promise<void> {
    const { autoscaler } = draft;
    const { current, desired, reason } = change;
    const { env, client } = this.#context;
    const size = `New size: ${desired}; reason: ${reason}`;
    try {
      const wanted = {
        ...scale,
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        metadata: scale.metadata ?? { name: autoscaler.spec.scaleTargetRef.name },
        spec: { replicas: desired },
      };
      await client.update(resource, wanted, { subresource: 'scale' });
      traceChange(env, NAME, keyOf(autoscaler), `scale ${resource.kind} ${wanted.metadata.name}: ${reason}`, [
        { what: 'replicas', desired, current },
      ]);
    } catch (error) {
      if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      const text = errorText(error);
      this.#event(draft, 'Warning', 'FailedRescale', `${size}; error: ${text}`);
      this.#set(
        draft,
        'AbleToScale',
        false,
        'FailedUpdateScale',
        `the HPA controller was unable to update the target scale: ${text}`,
      );
      await this.#write(draft, { ...change, desired: autoscaler.status?.desiredReplicas ?? 0 });
      throw new Refusal(`failed to rescale ${referenceOf(autoscaler)}: ${text}`);
    }
    const message = `the HPA controller was able to update the target scale to ${desired}`;
    this.#set(draft, 'AbleToScale', true, 'SucceededRescale', message);
    this.#event(draft, 'Normal', 'SuccessfulRescale', size);
    noteChange(history, desired - current, env.now(), autoscaler);
    await this.#write(draft, change, formatTime(env.now()));
  }

  async #write(draft: Draft, { current, desired, metrics }: Change, scaledAt?: string): Promise<void> {
    const { autoscaler, conditions } = draft;
    const lastScaleTime = scaledAt ?? autoscaler.status?.lastScaleTime;
    const status = {
      ...(lastScaleTime === undefined ? {} : { lastScaleTime }),
      ...(current === 0 ? {} : { currentReplicas: current }),
      desiredReplicas: desired,
      currentMetrics: metrics,
      conditions,
    } as HorizontalPodAutoscaler['status'] & object;
    if (deepEqual(status, autoscaler.status)) return;
    await this.#context.client.update(HorizontalPodAutoscalers, { ...autoscaler, status }, { subresource: 'status' });
  }

  #event({ autoscaler }: Draft, type: 'Normal' | 'Warning', reason: string, message: string): void {
    this.#events.event(autoscaler, type, reason, message);
  }

  #set(draft: Draft, type: string, holds: boolean, reason: string, message: string): void {
    const lastTransitionTime = formatTime(this.#context.env.now());
    const condition = { type, status: holds ? 'True' : 'False', lastTransitionTime, reason, message };
    draft.conditions = withCondition(draft.conditions, condition);
  }
}

const groupOf = (apiVersion: string): string => (apiVersion.includes('/') ? (apiVersion.split('/')[0] ?? '') : '');

function withOwnTolerance(settings: Settings, { spec }: HorizontalPodAutoscaler): Settings {
  const { scaleUp, scaleDown } = spec.behavior ?? {};
  const { up, down } = settings.tolerance;
  const own = (text: string | undefined, flag: number): number =>
    text === undefined ? flag : Number(parseQuantity(text).nanos) / 1e9;
  return { ...settings, tolerance: { up: own(scaleUp?.tolerance, up), down: own(scaleDown?.tolerance, down) } };
}

interface Change {
  readonly current: number;
  readonly desired: number;
  readonly metrics: readonly MetricStatus[] | null;
}

function referenceOf({ metadata, spec }: HorizontalPodAutoscaler): string {
  return `${spec.scaleTargetRef.kind}/${metadata.namespace ?? ''}/${spec.scaleTargetRef.name}`;
}
