import type { Flight } from '../stores/flights.ts';
import { dataPort, type Box, type Layout } from '../stores/map-layout.ts';
import { alongPath } from '../selectors/map-routes.ts';

/** Milliseconds for the way from the node's edge to the Pod, and for which the Pod is marked afterwards. */
const LANDING = 250;
export const ARRIVAL = LANDING + 250;

/** The last leg of a request. It runs along the top of the Pod's row, where a card has no text. */
export function drawArrival(
  context: CanvasRenderingContext2D,
  layout: Layout,
  flight: Flight,
  pod: Box,
  elapsed: number,
): void {
  const node = layout.places.get(flight.path.at(-1) ?? '');
  if (node === undefined) return;
  const [edge, lane] = [node.x + node.width, pod.y - 1.5];
  const path = [
    { x: edge, y: dataPort(node) },
    { x: edge - 6, y: dataPort(node) },
    { x: edge - 6, y: lane },
    { x: pod.x + pod.width, y: lane },
  ];
  context.lineWidth = 2;
  context.beginPath();
  for (const { x, y } of path) context.lineTo(x, y);
  if (elapsed >= LANDING) context.roundRect(pod.x - 1.5, lane, pod.width + 3, pod.height + 3, 5);
  context.stroke();
  const { x, y } = alongPath(path, elapsed / LANDING);
  context.beginPath();
  context.arc(x, y, 4, 0, Math.PI * 2);
  context.fill();
}
