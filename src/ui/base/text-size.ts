const LARGE_WINDOW = 1_600;

/**
 * Marks a large window, in which tokens.css enlarges the text. A media query can't, because zooming in makes the window narrower in CSS
 * pixels, so the text would shrink by as much as the zoom enlarges it.
 */
export function followWindowSize(): void {
  const root = document.documentElement;
  let last = { ratio: devicePixelRatio, devicePixels: 0 };
  const update = (): void => {
    // Firefox scales outerWidth with the zoom too, and a frame has no outer width of its own.
    const devicePixels = innerWidth * devicePixelRatio;
    const isZoom =
      devicePixelRatio !== last.ratio && Math.abs(devicePixels - last.devicePixels) < 2 * devicePixelRatio + 2;
    last = { ratio: devicePixelRatio, devicePixels };
    const width = window === top && outerWidth > 0 ? outerWidth : innerWidth;
    if (!isZoom) root.toggleAttribute('data-large-window', width >= LARGE_WINDOW);
  };
  addEventListener('resize', update);
  update();
}
