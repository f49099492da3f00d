import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import type { Actor, Arrow, Highlight } from '../../observe/model/follow-step.ts';
import { targetBox } from '../base/target-box.ts';
import { pathLength, roundedPath, routeAlong } from '../selectors/map-routes.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { useSlowTick, useTick } from '../session/use-world.ts';
import type { Box, Layout, Point } from '../stores/map-layout.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { curveBetween } from './curve.ts';
import css from './follow.module.css';
import { chainOfRequest } from './request-chain.ts';

/** The drawing overflows its element, whose size on the screen only tells the map's zoom. */
const UNIT = 100;
const VEIL = { x: -4_000, y: -4_000, width: 20_000, height: 20_000 };
const CHARACTER_WIDTH = 6.2;
/** A node's iptables rules have no chip, so the drawing gives them one. */
const RULES = { width: 56, height: 18 };

interface Drawing {
  readonly frames: readonly Box[];
  /** What stays bright. */
  readonly holes: readonly Box[];
  readonly rules: readonly Box[];
  readonly curves: readonly (Arrow & { readonly points: readonly Point[] })[];
}

export function RequestPath({ id }: { readonly id: string }): ReactNode {
  useSlowTick(5);
  const step = chainOfRequest(useRun().trace.getState().model, id).steps.at(-1);
  return step && <FollowedHop step={step} />;
}

/** Highlights one step: frames around those who act, and arrows along their messages. Behind arrows, the rest of the map fades. */
export function FollowedHop({ step }: { readonly step: Highlight }): ReactNode {
  const layout = useRunState((state) => state.layout);
  const isStacked = useIsPhone();
  const tick = useTick('any');
  const id = useId();
  const svg = useRef<SVGSVGElement>(null);
  const [drawing, setDrawing] = useState<Drawing>();
  useEffect(() => {
    // The cards place their chips and Pods themselves, so the frames wait until the cards are drawn.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(
        () => svg.current && setDrawing(measure(svg.current, isStacked ? undefined : layout, step)),
      );
    });
    return () => cancelAnimationFrame(frame);
  }, [step, layout, tick, isStacked]);
  const firstFrame = drawing?.frames[0]?.y;
  useEffect(() => {
    if (isStacked) svg.current?.querySelector('[data-frame]')?.scrollIntoView({ block: 'center' });
  }, [isStacked, firstFrame]);
  const raft = step.part === 'etcd' || step.part === 'API server';
  const lines = step.arrows || isStacked ? [] : (step.lines ?? []);
  return (
    <svg
      ref={svg}
      className={`${css.hop} ${step.bad === true ? css.failed : ''}`}
      width={UNIT}
      height={UNIT}
      data-hop={step.part ?? ''}
      aria-hidden="true"
    >
      <marker id={id} viewBox="0 0 4 4" refX="3" refY="2" markerWidth="4" markerHeight="4" orient="auto">
        <path d="M0 0L4 2L0 4z" />
      </marker>
      <mask id={`${id}-holes`}>
        <rect {...VEIL} fill="white" />
        {drawing?.holes.map((box, index) => (
          <rect key={index} {...box} rx="4" />
        ))}
      </mask>
      {step.arrows && <rect {...VEIL} className={css.veil} mask={`url(#${id}-holes)`} />}
      {lines.flatMap((hosts) =>
        hosts.slice(1).map((to, i) => {
          const points = routeAlong(layout, [hosts[i] ?? to, to], raft);
          return points && <path key={`${hosts.join()} ${i}`} d={roundedPath(points)} markerEnd={`url(#${id})`} />;
        }),
      )}
      {step.arrows && drawing?.holes.map((box, index) => <rect key={index} {...box} className={css.end} rx="6" />)}
      {drawing?.frames.map((box, i) => (
        <rect key={i} data-frame {...box} rx="6" />
      ))}
      {drawing?.rules.map((box, index) => (
        <g key={index}>
          <rect {...box} className={css.rules} rx="4" />
          <text x={box.x + box.width / 2} y={box.y + box.height / 2}>
            iptables
          </text>
        </g>
      ))}
      {drawing?.curves.map(({ points, failed }, index) => (
        <path
          key={index}
          d={`M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`}
          strokeDasharray={failed ? '6 5' : undefined}
          markerEnd={`url(#${id})`}
        />
      ))}
      {drawing?.curves.map((curve, index) => (
        <Label key={index} {...curve} />
      ))}
    </svg>
  );
}

function Label({ points, label, failed }: Drawing['curves'][number]): ReactNode {
  const middle = points[Math.floor(points.length / 2)];
  if (label === undefined || middle === undefined) return null;
  const text = failed ? `${label} ✗` : label;
  const width = text.length * CHARACTER_WIDTH + 8;
  // It would hide a short arrow, so it stands beside it.
  const x = pathLength(points) < 30 ? middle.x - width / 2 - 8 : middle.x;
  return (
    <g transform={`translate(${x} ${middle.y})`}>
      <rect className={css.label} x={-width / 2} y={-7} width={width} height={14} rx="7" />
      <text>{text}</text>
    </g>
  );
}

/** A small card has no chips, so its machine stands in for them. `layout` places the machines that only a canvas draws. */
function measure(svg: SVGSVGElement, layout: Layout | undefined, { actors, arrows = [], pod }: Highlight): Drawing {
  const origin = svg.getBoundingClientRect();
  const find = (target: string): Box | undefined => targetBox(svg, target, origin, origin.width / UNIT);
  const boxOf = ({ host, program, pod: uid }: Actor): Box | undefined => {
    const box =
      find(`component:${host}/${program}`) ?? find(`pod:${uid}`) ?? find(`machine:${host}`) ?? layout?.places.get(host);
    if (box === undefined) return undefined;
    const { x, y, width, height } = box;
    if (program !== 'iptables') return { x, y, width, height };
    return { ...RULES, x: x + width - RULES.width - Math.min(width / 5, 90), y: y + height - RULES.height - 5 };
  };
  const boxesOf = (all: readonly Actor[]): Box[] => all.flatMap((actor) => boxOf(actor) ?? []);
  const ends = arrows.flatMap(({ from, to }) => [from, to]);
  const frames = [...boxesOf(actors), ...[find(`pod:${pod}`) ?? []].flat()];
  const curves = arrows.flatMap((arrow) => {
    const [from, to] = [boxOf(arrow.from), boxOf(arrow.to)];
    const points = from && to ? curveBetween(from, to) : [];
    return points.length > 1 ? { ...arrow, points } : [];
  });
  return {
    frames,
    curves,
    holes: [...frames, ...boxesOf(ends)],
    rules: boxesOf(ends.filter(({ program }) => program === 'iptables')),
  };
}
