import type { ReactNode } from 'react';
import { ADDONS } from '../../observe/selectors/installed-parts.ts';
import { ComponentIcon, Icon, type IconName } from '../base/icons.tsx';
import { marksOnPods, markWords } from '../selectors/fault-marks.ts';
import type { ShownPod } from '../selectors/pod-status.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { targetProps, type Marks } from './marks.ts';
import { podProps, podTitle, type PodLook } from './pod-squares.tsx';
import css from './pods.module.css';
import { textWidth } from './text-fit.ts';

const nameOf = ({ owner }: ShownPod): string => (owner === 'coredns' ? 'CoreDNS' : owner);
const isWell = ({ shape }: ShownPod): boolean => shape === 'running' || shape === 'done';
const isFailing = ({ shape }: ShownPod): boolean => shape === 'crash' || shape === 'pull';
const isNetwork = ({ owner }: ShownPod): boolean =>
  ADDONS.some(({ part, name }) => part === 'pod-network' && name === owner);
export const nameWidth = (pod: ShownPod): number => textWidth(nameOf(pod), 11);
const widthOf = (pod: ShownPod): number => nameWidth(pod) + 32;
const MORE = 24;

/** Failing ones come first, and then DNS and the Pod network, which every application uses. */
function rankOf(pod: ShownPod): number {
  if (isFailing(pod)) return 0;
  if (pod.owner === 'coredns') return 1;
  if (isNetwork(pod)) return 2;
  return isWell(pod) ? 4 : 3;
}

export const byImportance = (pods: readonly ShownPod[]): ShownPod[] => pods.toSorted((a, b) => rankOf(a) - rankOf(b));

interface Props extends Marks {
  readonly pods: readonly ShownPod[];
  readonly host: string;
  readonly look: PodLook;
  /** The width for names. The others are counted. */
  readonly room?: number;
}

/** The cluster's own Pods on a node, by name. */
export function AddOns({ pods, host, look, room = Infinity, ...marks }: Props): ReactNode {
  const sorted = byImportance(pods);
  const widthUpTo = (count: number): number => sorted.slice(0, count).reduce((sum, pod) => sum + widthOf(pod), 0);
  const fitsAll = widthUpTo(sorted.length) <= room;
  const shown = sorted.filter((_, i) => fitsAll || widthUpTo(i + 1) <= room - MORE);
  const folded = sorted.slice(shown.length);
  // Importance decides which are named, but they keep their order when one fails.
  const named = pods.filter((pod) => shown.includes(pod));
  const faults = useFaultMarks();
  const faultsOn = ({ uid }: ShownPod) => marksOnPods(faults, [uid]);
  return (
    <>
      {named.map((pod) => (
        <button
          key={pod.uid}
          type="button"
          translate="no"
          className={css.addOn}
          title={podTitle(pod, look.words, markWords(faultsOn(pod)))}
          aria-label={podTitle(pod, look.words, markWords(faultsOn(pod)))}
          data-frame={look.chosen.has(pod.uid) ? 'thin' : undefined}
          data-fault-mark={faultsOn(pod).length > 0 || undefined}
          {...podProps(pod, host)}
          {...targetProps(`pod:${pod.uid}`, marks)}
        >
          <span>
            <AddOnIcon pod={pod} fault={faultsOn(pod)[0]?.icon} />
            <i>{nameOf(pod)}</i>
          </span>
        </button>
      ))}
      {room >= MORE && <MoreAddOns pods={folded} />}
    </>
  );
}

export function MoreAddOns({ pods }: Pick<Props, 'pods'>): ReactNode {
  if (pods.length === 0) return null;
  return (
    <span className={css.more} title={`Add-ons: ${pods.map(nameOf).join(', ')}`}>
      +{pods.length}
    </span>
  );
}

function AddOnIcon({ pod, fault }: { readonly pod: ShownPod; readonly fault: IconName | undefined }): ReactNode {
  if (fault !== undefined) return <Icon name={fault} />;
  if (pod.owner === 'coredns') return <ComponentIcon program="coredns" />;
  return isNetwork(pod) ? <ComponentIcon program="cni" /> : <Icon name="plug" />;
}
