import { shownNames } from './shown-names.ts';

/** A selectable part of the page. */
export type Target =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'component'; readonly host: string; readonly program: string }
  | {
      readonly kind: 'pod';
      readonly uid: string;
      readonly key: string;
      readonly host: string;
      /** One of its processes, by its name on the machine and as people call it. */
      readonly process?: { readonly name: string; readonly label: string };
    }
  /** Takes a fault, but can't be selected. */
  | { readonly kind: 'zone'; readonly name: string }
  | { readonly kind: 'link'; readonly a: string; readonly b: string }
  /** Without a uid: the object that has this key at the shown moment, or had it last. */
  | {
      readonly kind: 'object';
      readonly key: string;
      readonly uid?: string;
      /** The key of a workload or Pod. The target is then only the arrow from that caller to this object. */
      readonly caller?: string;
    }
  /** A visit, by its cause, or a connection. */
  | { readonly kind: 'request'; readonly id: string }
  /** A typed line or a client's change, by its cause. */
  | { readonly kind: 'command'; readonly id: string }
  /** The run as a whole. The inspector lists the questions about it. */
  | { readonly kind: 'run' };

/** The subject of a space-time diagram. A write that etcd never got has only its cause. */
export type DiagramOf =
  | { readonly kind: 'write'; readonly index?: number | undefined; readonly cause?: string | undefined }
  | { readonly kind: 'election'; readonly term: number }
  | { readonly kind: 'visit'; readonly cause: string };

/** A target's name for screen readers. */
export function targetName(target: Target): string {
  switch (target.kind) {
    case 'machine':
      return shownNames(target.host);
    case 'component':
      return `${target.program} on ${target.host}`;
    case 'pod': {
      const name = target.key.slice(target.key.lastIndexOf('/') + 1) || target.uid;
      return target.process ? `${target.process.label} of ${name}` : name;
    }
    case 'zone':
      return target.name;
    case 'link':
      return shownNames(`the link between ${target.a} and ${target.b}`);
    case 'object':
      return target.key.replace(/^\/registry\//, '');
    case 'request':
    case 'command':
    case 'run':
      return `the ${target.kind}`;
  }
}
