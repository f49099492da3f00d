import type { PodShape } from '../../observe/model/pods.ts';

/** `app`: the colour of the pod's revision. */
export type Paint = 'app' | 'fault' | 'faint';

/** One path of a pod's mark. */
export interface Part {
  readonly d: string;
  readonly fill?: Paint;
  readonly stroke?: Paint;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly opacity?: number;
}

/** Each state has its own shape, so that colour is never the only sign. */
export function partsOf(shape: PodShape, width: number, height: number, hasText: boolean): readonly Part[] {
  const thin = Math.min(1.25, height / 8);
  const edge = (stroke: Paint, line: number): Part => ({
    d: frame(width, height, line / 2),
    stroke,
    width: line,
  });
  const signs = (paint: Paint, path: Sign): Part[] => (hasText ? [] : [sign(paint, width, height, path)]);
  switch (shape) {
    case 'running':
      return [{ d: frame(width, height, 0), fill: 'app' }];
    case 'pending':
      return [edge('app', thin)];
    case 'unready':
      return [edge('app', Math.min(3, height / 4))];
    case 'pull':
      return [edge('fault', thin * 1.3), ...signs('fault', ARROW)];
    case 'done':
      return [edge('faint', thin), ...signs('faint', TICK)];
    case 'unknown':
      return [{ ...edge('faint', thin), dash: [Math.min(4, height * 0.21), Math.min(3, height * 0.16)] }];
    case 'terminating': {
      const d = stripes(width, height);
      return [edge('app', thin), { d, stroke: 'app', width: thin * 1.6, opacity: hasText ? 0.2 : 1 }];
    }
    case 'crash': {
      const notch = Math.min(9, height * 0.36);
      return [{ d: `M0 0H${width - notch}L${width} ${notch}V${height}H0Z`, fill: 'fault' }];
    }
  }
}

function frame(width: number, height: number, inset: number): string {
  const r = Math.min(4, height / 7);
  const [w, h] = [width - 2 * (inset + r), height - 2 * (inset + r)];
  const turn = (x: number, y: number): string => `a${r} ${r} 0 0 1 ${x * r} ${y * r}`;
  return `M${inset + r} ${inset}h${w}${turn(1, 1)}v${h}${turn(-1, 1)}h${-w}${turn(-1, -1)}v${-h}${turn(1, -1)}Z`;
}

type Sign = (x: number, y: number, r: number) => string;

const ARROW: Sign = (x, y, r) =>
  `M${x} ${y - r}v${2 * r}M${x - r * 0.8} ${y + r * 0.2}L${x} ${y + r}l${r * 0.8} ${-r * 0.8}`;
const TICK: Sign = (x, y, r) => `M${x - r * 0.9} ${y}l${r * 0.6} ${r * 0.7}l${r * 1.1} ${-r * 1.5}`;

function sign(stroke: Paint, width: number, height: number, path: Sign): Part {
  const d = path(width / 2, height / 2, Math.min(width, height) / 4);
  return { d, stroke, width: Math.min(1.5, height / 9) };
}

function stripes(width: number, height: number): string {
  const [right, bottom] = [width - 1, height - 1];
  const step = Math.min(8, height * 0.4);
  let d = '';
  for (let sum = 2 + step / 2; sum < right + bottom; sum += step) {
    const x = Math.min(right, sum - 1);
    const y = Math.min(bottom, sum - 1);
    d += `M${x} ${sum - x}L${sum - y} ${y}`;
  }
  return d;
}
