/** Where the map draws a target, in the map's units. `origin` is the map's corner on the screen. */
export function targetBox(
  inMap: Element,
  target: string,
  origin: { readonly x: number; readonly y: number },
  zoom: number,
): Pick<DOMRect, 'x' | 'y' | 'width' | 'height'> | undefined {
  const box = inMap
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
}
