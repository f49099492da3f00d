import type { Visit as RequestSpec } from '../../api/visitors.ts';
import type { DrillWorkload } from '../application/application.ts';

/** A port of a Service, or a way through an Ingress or a route. */
export interface DrillEntry extends RequestSpec {
  /** "Service default/shop:80" */
  readonly name: string;
  /** `namespace/name` */
  readonly services: readonly string[];
  readonly workloads: readonly DrillWorkload[];
}

/** An entry before its first visit. */
export interface EntryPlan extends Pick<DrillEntry, 'name' | 'services'> {
  /** The drill takes the first one that a pod of the Services answers. */
  readonly visits: readonly RequestSpec[];
}

export interface UnvisitedEntry {
  readonly name: string;
  /** Whole sentences. */
  readonly reason: string;
  /** The drill leaves it out on purpose. Otherwise it does not work. */
  readonly skipped?: true;
}

export type FoundEntry = EntryPlan | UnvisitedEntry;

/** The machine through which the visitors reach the application. */
export interface EntranceNode {
  readonly name: string;
  readonly ip: string;
}
