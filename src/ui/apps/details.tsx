// The facts by which Kubernetes matches things: labels and selectors, taints and tolerations, requests and capacity.
import type { ReactNode } from 'react';
import { podRequests } from '../../api/pods.ts';
import type { PodSpec, Toleration } from '../../api/types.gen.ts';
import { useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import css from './apps.module.css';

/** In an exercise, the learner finds these facts with kubectl. */
export function useDetails(): boolean {
  const isVeiled = useVeil() === 'exercise';
  return useView((view) => view.details === true) && !isVeiled;
}

/** Controllers and kubelets set these. They would bury the user's own labels. */
const AUTOMATIC = /-hash$|controller-uid$|^job-name$|^pod-template-generation$|(^|\.)kubernetes\.io\//;

export function labelTexts(labels: Readonly<Record<string, string>>, wanted: readonly string[] = []): string[] {
  return Object.entries(labels).flatMap(([key, value]) =>
    AUTOMATIC.test(key) && !key.startsWith('app.') && !wanted.includes(key) ? [] : `${key}=${value}`,
  );
}

/** `word` stands before the chips. */
export function Chips({ word, texts }: { readonly word?: string; readonly texts: readonly string[] }): ReactNode {
  if (texts.length === 0) return null;
  return (
    <span className={css.chips}>
      {word}
      {texts.map((text) => (
        <code translate="no" key={text}>
          {text}
        </code>
      ))}
    </span>
  );
}

/** Every pod gets these tolerations. */
const DEFAULT_TOLERATION = /^node\.kubernetes\.io\//;
const MEBIBYTE = 1 << 20;

/** The demands of a row's pods on a machine. */
export function Demands({ spec }: { readonly spec: PodSpec | undefined }): ReactNode {
  if (spec === undefined) return null;
  const { cpu = 0, memory = 0 } = podRequests(spec);
  const requests = [cpu > 0 && `${cpu}m CPU`, memory > 0 && `${Math.round(memory / MEBIBYTE)}Mi`];
  const tolerations = (spec.tolerations ?? []).filter(({ key = '' }) => !DEFAULT_TOLERATION.test(key));
  return (
    <>
      <Chips word="requests" texts={requests.filter((text) => text !== false)} />
      <Chips word="tolerates" texts={tolerations.map(tolerationText)} />
      <Chips word="needs a node with" texts={Object.entries(spec.nodeSelector ?? {}).map((pair) => pair.join('='))} />
    </>
  );
}

function tolerationText({ key, value, effect }: Toleration): string {
  return `${key || 'every taint'}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
}
