import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import type { Actor, Arrow, Highlight } from '../../observe/model/follow-step.ts';
import { routeAlong } from '../selectors/map-routes.ts';
import { pathLength, pointAlong, roundedPath } from '../selectors/paths.ts';
import { useRun } from '../session/use-run.ts';
import { useSlowTick, useTick } from '../session/use-world.ts';
import type { Box, Layout, Path } from '../stores/map-layout.ts';
import { ArrowRouter } from './arrow-router.ts';
import css from './follow.module.css';
import { chainOfRequest } from './request-chain.ts';

const CHARACTER_WIDTH = 6.2;

/** The measured parts of the map that a step concerns. */
interface Measured {
  readonly frames: readonly Box[];
  /** The names of the table's rows that take part. */
  readonly names: readonly Box[];
  readonly arrows: readonly (Omit<Arrow, 'from' | 'to'> & { readonly from: Box; readonly to: Box })[];
}

interface Drawing extends Measured {
  readonly routes: readonly { path: Path; failed: boolean; label?: Box & { text: string } }[];
}

export function RequestPath({ id, layout }: { readonly id: string; readonly layout: Layout }): ReactNode {
  useSlowTick(5);
  const step = chainOfRequest(useRun().trace.getState().model, id).steps.at(-1);
  return step && <FollowedHop step={step} layout={layout} />;
}

/** Highlights one step: frames around those who act, and arrows along their messages. Behind arrows, the rest of the map fades. */
export function FollowedHop({ step, layout }: { readonly step: Highlight; readonly layout: Layout }): ReactNode {
  const tick = useTick('any');
  const id = useId();
  const svg = useRef<SVGSVGElement>(null);
  const drawn = useRef('');
  const [drawing, setDrawing] = useState<Drawing>();
  useEffect(() => {
    // The cards place their parts and Pods themselves, so the frames wait until the cards are drawn.
    const frame = requestAnimationFrame(() => {
      const scene = svg.current?.parentElement;
      if (!scene) return;
      const measured = measure(scene, step);
      const key = JSON.stringify(measured);
      if (key !== drawn.current) setDrawing(withRoutes(scene, layout, measured));
      drawn.current = key;
    });
    return () => cancelAnimationFrame(frame);
  }, [step, layout, tick]);
  const { width, height, options } = layout;
  const firstFrame = drawing?.frames[0]?.y;
  useEffect(() => {
    if (options.isUpright) svg.current?.querySelector('[data-frame]')?.scrollIntoView({ block: 'center' });
  }, [options.isUpright, firstFrame]);
  const lane = step.part === 'etcd' || step.actors.some(({ program }) => program === 'etcd') ? 'raft' : 'control';
  const laneOf = ([host = '']: readonly string[]) => (['internet', 'cloud'].includes(host) ? 'data' : lane);
  const lines = step.arrows ? [] : (step.lines ?? []).flatMap((hosts) => routeAlong(layout, hosts, laneOf(hosts)));
  const ends = drawing?.arrows.flatMap(({ from, to }) => [from, to]) ?? [];
  return (
    <svg
      ref={svg}
      className={`${css.hop} ${step.bad === true ? css.failed : ''}`}
      width={width}
      height={height}
      data-hop={step.part ?? ''}
      aria-hidden="true"
    >
      <marker id={id} viewBox="0 0 4 4" refX="3.4" refY="2" markerWidth="3.6" markerHeight="3.6" orient="auto">
        <path d="M0 0L4 2L0 4z" />
      </marker>
      <mask id={`${id}-holes`}>
        <rect width={width} height={height} fill="white" />
        {[...(drawing?.frames ?? []), ...(drawing?.names ?? []), ...ends].map((box, index) => (
          <rect key={index} {...box} rx="4" />
        ))}
      </mask>
      {step.arrows && <rect width={width} height={height} className={css.veil} mask={`url(#${id}-holes)`} />}
      {lines.map((path, index) => (
        <path key={index} d={roundedPath(path)} markerEnd={`url(#${id})`} />
      ))}
      {ends.map((box, index) => (
        <rect key={index} {...box} className={css.end} rx="6" />
      ))}
      {drawing?.frames.map((box, index) => (
        <rect key={index} data-frame {...box} rx="6" />
      ))}
      {drawing?.routes.map(({ path, failed }, index) => (
        <path
          key={index}
          d={roundedPath(path)}
          strokeDasharray={failed ? '6 5' : undefined}
          markerEnd={`url(#${id})`}
        />
      ))}
      {drawing?.routes.map(({ label }, index) => {
        if (label === undefined) return null;
        const { text, ...box } = label;
        return (
          <g key={index}>
            <rect className={css.label} {...box} rx="7" />
            <text x={box.x + box.width / 2} y={box.y + box.height / 2}>
              {text}
            </text>
          </g>
        );
      })}
    </svg>
  );
}

/** From the screen's pixels to the map's units. */
function inMap(scene: HTMLElement): (rect: DOMRect) => Box {
  const origin = scene.getBoundingClientRect();
  const scale = origin.width / scene.offsetWidth;
  return ({ x, y, width, height }) => ({
    x: Math.round((x - origin.x) / scale),
    y: Math.round((y - origin.y) / scale),
    width: Math.round(width / scale),
    height: Math.round(height / scale),
  });
}

/** A machine stands in for its folded parts. */
function measure(scene: HTMLElement, { actors, arrows = [], pod }: Highlight): Measured {
  const toMap = inMap(scene);
  const find = (target: string, inner = ''): Box | undefined => {
    const element = scene.querySelector(`[data-target="${CSS.escape(target)}"]${inner}`);
    return element
      ? toMap((element.querySelector(':scope > [data-role]') ?? element).getBoundingClientRect())
      : undefined;
  };
  const boxOf = ({ host, program, pod: uid }: Actor): Box | undefined => {
    const machine = `machine:${host}`;
    const part = program === 'iptables' ? find(machine, ' [data-rules]') : find(`component:${host}/${program}`);
    const entrance = program?.includes('load-balancer') ? find(machine, '[data-site=entrance]') : undefined;
    return part ?? find(`pod:${uid}`) ?? entrance ?? find(machine);
  };
  // A frame around a whole column would say nothing about the runtime or kube-proxy that is folded into it.
  const isDrawn = ({ host, program = '' }: Actor): boolean =>
    !['containerd', 'kube-proxy', 'iptables'].includes(program) || find(`machine:${host}`, '[data-size]') !== undefined;
  const programs = [...actors, ...arrows.flatMap(({ from, to }) => [from, to])].flatMap(({ host, program }) =>
    find(`component:${host}/${program}`, '[data-leads]') ? `[data-row="${program}"] > *` : [],
  );
  return {
    names: programs.flatMap((row) =>
      [...scene.querySelectorAll(row)].map((name) => toMap(name.getBoundingClientRect())),
    ),
    frames: [...actors.filter(isDrawn).map(boxOf), find(`pod:${pod}`)].filter((box) => box !== undefined),
    arrows: arrows.flatMap((arrow) => {
      const [from, to] = [boxOf(arrow.from), boxOf(arrow.to)];
      return from && to ? { ...arrow, from, to } : [];
    }),
  };
}

function withRoutes(scene: HTMLElement, layout: Layout, measured: Measured): Drawing {
  if (measured.arrows.length === 0) return { ...measured, routes: [] };
  const router = new ArrowRouter(layout, obstaclesIn(scene).map(inMap(scene)));
  const routes = measured.arrows.map(({ from, to, label, failed = false }) => {
    const path = router.route(from, to);
    if (label === undefined || path.length < 2) return { path, failed };
    const text = failed ? `${label} ✗` : label;
    const size = { width: text.length * CHARACTER_WIDTH + 8, height: 14 };
    // In the table, an arrow passes other rows on its way to an API server. A label there would seem to be about them.
    const lower = from.y > to.y ? from : to;
    const middle = pointAlong([path], pathLength(path) / 2) ?? lower;
    const near = middle.x < layout.nodes.x ? { x: lower.x, y: lower.y + lower.height } : middle;
    return { path, failed, label: { text, ...router.label(path, size, near) } };
  });
  return { ...measured, routes };
}

/** All text, and the parts that an arrow could be taken to point at. */
function obstaclesIn(scene: HTMLElement): DOMRect[] {
  const parts = '[data-role], [data-shape], [data-rules], [data-site], [data-size] [data-target]';
  const rects = [...scene.querySelectorAll(parts)].map((element) => element.getBoundingClientRect());
  const texts = document.createTreeWalker(scene, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    range.selectNode(texts.currentNode);
    if (!texts.currentNode.parentElement?.closest('[data-hop]')) rects.push(...range.getClientRects());
  }
  return rects;
}
