import type { ReactNode } from 'react';
import type { ShownPod } from '../selectors/pod-status.ts';
import { targetProps, type Marks } from './marks.ts';
import { podProps, podTitle, type PodLook } from './pod-squares.tsx';
import css from './pods.module.css';

const nameOf = ({ owner }: ShownPod): string => (owner === 'coredns' ? 'CoreDNS' : owner);
const isWell = ({ shape }: ShownPod): boolean => shape === 'running' || shape === 'done';
/** Those in trouble come first, and then DNS, which every application uses. */
const rankOf = (pod: ShownPod): number => (isWell(pod) ? 2 : 0) + (pod.owner === 'coredns' ? 0 : 1);
const widthOf = (pod: ShownPod): number => nameOf(pod).length * 6 + 18;
const MORE = 24;

interface Props extends Marks {
  readonly pods: readonly ShownPod[];
  readonly host: string;
  readonly look: PodLook;
  /** The width that the names may take. The others are counted. */
  readonly room?: number;
}

/** The cluster's own Pods on a node, by name. */
export function AddOns({ pods, host, look, room = Infinity, ...marks }: Props): ReactNode {
  const sorted = pods.toSorted((a, b) => rankOf(a) - rankOf(b));
  const widthUpTo = (count: number): number => sorted.slice(0, count).reduce((sum, pod) => sum + widthOf(pod), 0);
  const fitsAll = widthUpTo(sorted.length) <= room;
  const shown = sorted.filter((_, i) => fitsAll || widthUpTo(i + 1) <= room - MORE);
  const folded = sorted.slice(shown.length);
  return (
    <>
      {shown.map((pod) => (
        <button
          key={pod.uid}
          type="button"
          translate="no"
          className={css.addOn}
          title={podTitle(pod, look.words)}
          aria-label={podTitle(pod, look.words)}
          data-frame={look.chosen.has(pod.uid) ? 'thin' : undefined}
          {...podProps(pod, host)}
          {...targetProps(`pod:${pod.uid}`, marks)}
        >
          <span>{nameOf(pod)}</span>
        </button>
      ))}
      {folded.length > 0 && room >= MORE && (
        <span className={css.more} title={`Add-ons: ${folded.map(nameOf).join(', ')}`}>
          +{folded.length}
        </span>
      )}
    </>
  );
}
