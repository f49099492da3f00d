import { useEffect, useLayoutEffect, useRef, type ComponentProps, type ReactNode } from 'react';
import css from './headline-bar.module.css';

/** In rem, below the size that the layout asks for. If even the last is too large, the text scrolls. */
const SMALLER_SIZES = [1.0625, 0.9375, 0.875, 0.8125, 0.75];

function fit(box: HTMLElement): void {
  const overflows = (): boolean => box.scrollHeight > box.clientHeight + 1;
  box.style.fontSize = '';
  for (const size of SMALLER_SIZES) {
    if (!overflows()) break;
    box.style.fontSize = `min(1em, ${size}rem)`;
  }
  if (overflows()) box.tabIndex = 0;
  else box.removeAttribute('tabindex');
}

/** A paragraph that gets smaller type instead of more height, so that the picture above it keeps its size. */
export function FittedText(paragraph: ComponentProps<'p'>): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const fitted = useRef<string>(undefined);
  // Measuring costs a layout. Digits all have one width, so a countdown needs none.
  useLayoutEffect(() => {
    const shape = box.current?.textContent.replaceAll(/\d/g, '0');
    if (box.current !== null && shape !== fitted.current) fit(box.current);
    fitted.current = shape;
  });
  useEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => fit(element));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className={css.text}>
      <p {...paragraph} />
    </div>
  );
}
