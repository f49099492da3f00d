import { memo, useMemo, type ReactNode } from 'react';
import { HUE_WORDS, recentHues, type Hue } from '../stores/flights.ts';
import { API_MARKS, REAL_MARKS, SHAPES } from '../../observe/selectors/pod-marks.ts';
import type { ShownMap } from './map-view.ts';
import { totalLoad } from '../../observe/selectors/load.ts';
import type { PodShape } from '../../observe/model/pods.ts';
import { statusText } from '../selectors/pod-status.ts';
import { holdText } from '../selectors/pod-hold.ts';
import { useVeil } from '../stores/guide.ts';
import { useRun, useView } from '../session/use-run.ts';
import { useSlowTick } from '../session/use-world.ts';
import css from './legend.module.css';
import { PodMark } from './pod-mark.tsx';

/** Explains only the marks that the map shows now, so that it stays one short line. */
export function Legend({
  belief,
  shown,
  tools,
}: {
  readonly tools: ReactNode;
  readonly belief: boolean;
  readonly shown: ShownMap;
}): ReactNode {
  const entries = useMemo(() => entriesOf(shown, belief), [shown, belief]);
  return (
    <div className={css.legend} data-legend>
      <div className={css.shapes}>
        {entries.map(({ shape, text }) => (
          <Shape key={shape} belief={belief} shape={shape} text={text} />
        ))}
        {!belief && <Held />}
      </div>
      <Traffic />
      {tools}
    </div>
  );
}

interface Entry {
  readonly shape: PodShape;
  readonly text: string;
}

/** Each shape on the map, with the statuses of the Pods that have it. Running and pending are always listed. */
function entriesOf({ view, waiting }: ShownMap, belief: boolean): Entry[] {
  const found = new Map(SHAPES.toReversed().map((shape) => [shape, new Set<string>()]));
  for (const pod of waiting) found.get(pod.shape)?.add(statusText(pod, API_MARKS));
  for (const { pods } of view.values())
    for (const pod of pods) found.get(pod.shape)?.add(statusText(pod, belief ? API_MARKS : REAL_MARKS));
  const always: Partial<Record<PodShape, string>> = {
    running: 'Running',
    pending: belief ? 'Pending' : 'ContainerCreating',
  };
  return [...found].flatMap(([shape, statuses]) => {
    const text = [...statuses].sort().join(' / ') || always[shape];
    return text === undefined ? [] : { shape, text };
  });
}

const Shape = memo(function Shape({ belief, shape, text }: Entry & { readonly belief: boolean }) {
  const marks = belief ? API_MARKS : REAL_MARKS;
  return (
    <span title={marks[shape].means}>
      <svg viewBox="0 0 14 14">
        <PodMark shape={shape} size={14} />
      </svg>
      {text}
    </span>
  );
});

function Held(): ReactNode {
  useSlowTick(5);
  const { loads } = useRun().trace.getState().model.world;
  const isHeld =
    useVeil() !== 'exercise' &&
    [...loads.values()].some((load) => load.throttled + load.contended > 0 && holdText(totalLoad([load])));
  return (
    isHeld && (
      <span title="The Pod is throttled at its CPU limit, or other Pods are using the cores.">
        <svg viewBox="0 0 14 14">
          <path d="M7 1l7 12H0z" fill="var(--kubelet)" />
        </svg>
        waiting for CPU
      </span>
    )
  );
}

const Traffic = memo(function Traffic(): ReactNode {
  const run = useRun();
  const all = useView((view) => view.allTraffic === true);
  useSlowTick(5);
  const hues = recentHues(run.trace.getState().model.flights, all);
  return (
    <>
      <div className={css.hues}>
        {hues.map((hue) => (
          <span key={hue} translate="no">
            <HueMark hue={hue} />
            {HUE_WORDS[hue]}
          </span>
        ))}
        {hues.length > 0 && (
          <span>
            <svg viewBox="0 0 11 11">
              <circle cx={5.5} cy={5.5} r={3.4} fill="var(--raised)" stroke="var(--ink-2)" strokeWidth={2.2} />
            </svg>
            response
          </span>
        )}
      </div>
      <label title="Also show heartbeats, lease renewals and health checks">
        <input
          type="checkbox"
          checked={all}
          onChange={(event) => run.view.getState().set({ allTraffic: event.target.checked })}
        />
        All traffic
      </label>
    </>
  );
});

const OUTLINES: Partial<Readonly<Record<Hue, string>>> = {
  image: 'M5.5 .7l4.8 4.8-4.8 4.8L.7 5.5Z',
  cloud: 'M5.5 1l4.8 8.5H.7Z',
};
const CIRCLE = 'M1.5 5.5a4 4 0 1 0 8 0a4 4 0 1 0-8 0';

function HueMark({ hue }: { readonly hue: Hue }): ReactNode {
  return (
    <svg viewBox="0 0 11 11">
      <path d={OUTLINES[hue] ?? CIRCLE} fill={`var(--${hue})`} stroke={`var(--${hue}-edge)`} strokeWidth={1.2} />
    </svg>
  );
}
