// What happy-dom lacks. It has no layout and gets no style sheets, so only attributes and inline styles hide an element, and every
// element without an inline size is as large as the window.
import * as happy from 'happy-dom';

const { Element, HTMLElement, HTMLCanvasElement, HTMLDialogElement, HTMLAnchorElement } = happy;

const INLINE = new Set(
  'A ABBR B BR CODE EM I IMG KBD LABEL MARK Q SAMP SMALL SPAN STRONG SUB SUP TIME VAR svg'.split(' '),
);
const UNRENDERED = new Set('HEAD SCRIPT STYLE TEMPLATE DATALIST'.split(' '));
/** The size of a terminal, and of one of its characters, at 1280×720. */
const TERMINAL = { width: 700, height: 176 };
const CHARACTER = { width: 7, height: 14 };

const openPopovers = new WeakSet<Element>();

function displayOf(element: Element): string {
  const { nodeName } = element;
  const isClosed = nodeName === 'DIALOG' && !element.hasAttribute('open');
  if (element.hasAttribute('popover') && !openPopovers.has(element)) return 'none';
  if (isClosed || element.hasAttribute('hidden') || UNRENDERED.has(nodeName)) return 'none';
  return inlineStyle(element, 'display') || (INLINE.has(nodeName) ? 'inline' : 'block');
}

const inlineStyle = (element: Element, name: string): string =>
  element.hasAttribute('style') ? (element as HTMLElement).style.getPropertyValue(name) : '';

function isRendered(element: Element): boolean {
  for (let inner: Element | null = element; inner !== null; inner = inner.parentElement) {
    const outer: Element | null = inner.parentElement;
    const isFolded = outer?.nodeName === 'DETAILS' && !outer.hasAttribute('open') && inner.nodeName !== 'SUMMARY';
    if (isFolded || displayOf(inner) === 'none') return false;
  }
  return element.isConnected;
}

function sizeOf(element: Element, side: 'width' | 'height'): number {
  if (!isRendered(element)) return 0;
  if (element.firstElementChild?.classList.contains('xterm')) return TERMINAL[side];
  if (element.classList.contains('xterm-char-measure-element'))
    return side === 'width' ? CHARACTER.width * element.textContent.length : CHARACTER.height;
  const inline = inlineStyle(element, side);
  if (inline.endsWith('px')) return parseFloat(inline);
  return element.ownerDocument.defaultView?.[side === 'width' ? 'innerWidth' : 'innerHeight'] ?? 0;
}

const DEFAULT_STYLE: Record<string, string> = {
  visibility: 'visible',
  content: 'none',
  transform: 'none',
  'font-size': '16px',
};

/** happy-dom's own takes longer than the rest of a test. */
export function getComputedStyle(element: Element): object {
  const getPropertyValue = (name: string): string => {
    if (name === 'display') return displayOf(element);
    if (name === 'width' || name === 'height') return `${sizeOf(element, name)}px`;
    return inlineStyle(element, name) || (DEFAULT_STYLE[name] ?? (/^(?:padding|margin)/.test(name) ? '0px' : ''));
  };
  const read = (name: string): string =>
    getPropertyValue(name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`));
  return new Proxy({}, { get: (_, name) => (name === 'getPropertyValue' ? getPropertyValue : read(String(name))) });
}

const nothing = (): void => undefined;
/** Accepts any drawing. */
const blankCanvas = new Proxy(
  { measureText: (text: string) => ({ width: CHARACTER.width * text.length }) },
  { get: (own, name) => Reflect.get(own, name) ?? nothing, set: () => true },
);

const FOCUSABLE = ':is(a[href], button, input, select, textarea, summary, [tabindex]):not([disabled])';
const openers = new WeakMap<Element, Element | null>();

/** The dialog that makes the rest of the page inert. */
export const modalOf = (document: Document): HTMLDialogElement | undefined =>
  [...document.querySelectorAll<HTMLDialogElement>('dialog[open]')].findLast((dialog) => openers.has(dialog));

function define(prototype: object, members: object & ThisType<HTMLDialogElement & HTMLAnchorElement>): void {
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(members));
}

for (const [side, name] of [
  ['width', 'Width'],
  ['height', 'Height'],
] as const)
  for (const { prototype } of [Element, HTMLElement])
    for (const kind of ['client', 'offset', 'scroll'])
      Object.defineProperty(prototype, kind + name, {
        get(this: Element) {
          return sizeOf(this, side);
        },
      });

// React and xterm set these properties, and tests read the attributes.
for (const name of ['Busy', 'Label', 'Live', 'Hidden', 'Description'])
  Object.defineProperty(Element.prototype, `aria${name}`, {
    get(this: Element) {
      return this.getAttribute(`aria-${name.toLowerCase()}`);
    },
    set(this: Element, value: string) {
      this.setAttribute(`aria-${name.toLowerCase()}`, value);
    },
  });

define(Element.prototype, {
  checkVisibility() {
    return isRendered(this);
  },
  getBoundingClientRect() {
    return new happy.DOMRect(0, 0, sizeOf(this, 'width'), sizeOf(this, 'height'));
  },
  animate: () => Object.assign(new EventTarget(), { finished: Promise.resolve(), cancel: nothing, finish: nothing }),
});
define(HTMLElement.prototype, {
  hidePopover() {
    openPopovers.delete(this);
  },
  togglePopover() {
    if (!openPopovers.delete(this)) openPopovers.add(this);
  },
});
define(HTMLCanvasElement.prototype, { getContext: () => blankCanvas });

// A frame runs no script, so this shows the pages that the laptop's browser sends to its frame.
Object.defineProperty(happy.HTMLIFrameElement.prototype, 'contentWindow', {
  get(this: HTMLIFrameElement) {
    const { body, defaultView } = this.contentDocument ?? {};
    if (!body || !defaultView) return null;
    const postMessage = ({ html }: { html: string }): void => void (body.innerHTML = html);
    return Object.assign(defaultView, { postMessage, getComputedStyle });
  },
});

const { querySelector } = happy.Document.prototype;
Object.assign(happy.Document.prototype, {
  querySelector(this: Document, selector: string) {
    return selector === 'dialog:modal' ? (modalOf(this) ?? null) : Reflect.apply(querySelector, this, [selector]);
  },
});

const { focus } = HTMLElement.prototype;
define(HTMLElement.prototype, {
  focus() {
    if (modalOf(this.ownerDocument)?.contains(this) !== false) focus.call(this);
  },
});

const { close } = HTMLDialogElement.prototype;
define(HTMLDialogElement.prototype, {
  showModal() {
    openers.set(this, this.ownerDocument.activeElement);
    this.setAttribute('open', '');
    const controls = [...this.querySelectorAll<HTMLElement>(FOCUSABLE)].filter(isRendered);
    (controls.find((control) => control.hasAttribute('autofocus')) ?? controls[0] ?? this).focus();
  },
  close(value?: string) {
    const opener = openers.get(this) as HTMLElement | undefined;
    openers.delete(this);
    opener?.focus();
    close.call(this, value);
  },
});

const { dispatchEvent } = HTMLAnchorElement.prototype;
define(HTMLAnchorElement.prototype, {
  dispatchEvent(event: happy.Event) {
    if (event.type !== 'click' || !this.hasAttribute('download')) return dispatchEvent.call(this, event);
    const detail = { name: this.getAttribute('download'), url: this.getAttribute('href') };
    const view = this.ownerDocument.defaultView as unknown as happy.Window;
    return view.dispatchEvent(new happy.CustomEvent('download', { detail }));
  },
});

const SHARED_PROTOTYPES = [happy.EventTarget, happy.Node, Element, HTMLElement, happy.Document].map(
  ({ prototype }) => [prototype, Object.getOwnPropertyDescriptors(prototype)] as const,
);

/** A page and its libraries wrap methods of these prototypes. All windows share them, so the wrappers would pile up and keep old pages in memory. */
export function restorePrototypes(): void {
  for (const [prototype, original] of SHARED_PROTOTYPES) {
    for (const key of Reflect.ownKeys(prototype))
      if (!Object.hasOwn(original, key)) Reflect.deleteProperty(prototype, key);
    Object.defineProperties(prototype, original);
  }
}
