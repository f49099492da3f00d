import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import type { FollowStep } from '../../observe/model/follow-step.ts';
import { roundedPath, routeAlong } from '../selectors/map-routes.ts';
import { useRunState } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import css from './follow.module.css';

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const GAP = 3;

/** Lights one step of a command: frames around the programs that act and their pod, and arrows along their messages. */
export function FollowedHop({ step }: { readonly step: FollowStep }): ReactNode {
  const layout = useRunState((state) => state.layout);
  const tick = useTick('any');
  const arrow = useId();
  const svg = useRef<SVGSVGElement>(null);
  const [boxes, setBoxes] = useState<readonly Box[]>([]);
  useEffect(() => {
    // The cards place their chips and pods themselves, so the frames wait until the cards are drawn.
    const frame = requestAnimationFrame(() => {
      const machines = step.actors.map(({ host }) => layout.places.get(host));
      if (svg.current !== null) setBoxes(boxesOf(svg.current, layout.width, step, machines));
    });
    return () => cancelAnimationFrame(frame);
  }, [step, layout, tick]);
  const raft = step.part === 'etcd' || step.part === 'API server';
  return (
    <svg
      ref={svg}
      className={`${css.hop} ${step.bad === true ? css.failed : ''}`}
      width={layout.width}
      height={layout.height}
      data-hop={step.part}
      aria-hidden="true"
    >
      <marker id={arrow} viewBox="0 0 4 4" refX="3" refY="2" markerWidth="4" markerHeight="4" orient="auto">
        <path d="M0 0L4 2L0 4z" />
      </marker>
      {step.lines.flatMap((hosts) =>
        hosts.slice(1).map((to, i) => {
          const points = routeAlong(layout, [hosts[i] ?? to, to], raft);
          return points && <path key={`${hosts.join()} ${i}`} d={roundedPath(points)} markerEnd={`url(#${arrow})`} />;
        }),
      )}
      {boxes.map(({ x, y, width, height }, i) => (
        <rect key={i} x={x - GAP} y={y - GAP} width={width + 2 * GAP} height={height + 2 * GAP} rx="6" />
      ))}
    </svg>
  );
}

/** A small card has no chips. Then the frame goes around the machine. */
function boxesOf(
  svg: SVGSVGElement,
  width: number,
  { actors, pod }: FollowStep,
  machines: readonly (Box | undefined)[],
): Box[] {
  const origin = svg.getBoundingClientRect();
  const zoom = origin.width / width;
  const boxOf = (target: string): Box | undefined => {
    const box = svg
      .closest('main')
      ?.querySelector(`[data-target="${CSS.escape(target)}"]`)
      ?.getBoundingClientRect();
    if (box === undefined || box.width === 0) return undefined;
    return {
      x: (box.x - origin.x) / zoom,
      y: (box.y - origin.y) / zoom,
      width: box.width / zoom,
      height: box.height / zoom,
    };
  };
  const programs = actors.map(({ host, program = '' }, i) => boxOf(`component:${host}/${program}`) ?? machines[i]);
  return [...programs, boxOf(`pod:${pod ?? ''}`)].filter((box) => box !== undefined);
}
