// Finds elements and acts on them. Each page loads its own copy, because these libraries use the page's globals.
import { userEvent } from '@testing-library/user-event';
import { Ivya } from 'ivya';
import * as aria from 'ivya/utils';

const ivya = Ivya.create({ browser: 'chromium' });

// user-event replaces the clipboard with its own.
const { clipboard } = navigator;
export const user = userEvent.setup({ document, delay: null, pointerEventsCheck: 0, writeToClipboard: false });
Object.defineProperty(navigator, 'clipboard', { value: clipboard, configurable: true });

export function find(selector: string): HTMLElement[] {
  // Browsers infer this from a cell's position, but ivya doesn't.
  for (const cell of document.querySelectorAll('th:not([scope])'))
    cell.setAttribute('scope', cell.closest('thead') ? 'col' : 'row');
  const query = (part: string, root: Document | null | undefined) =>
    root ? (ivya.querySelectorAll(ivya.parseSelector(part), root) as HTMLElement[]) : [];
  const [outer = '', inFrame] = selector.split(' >> internal:control=enter-frame >> ');
  const found = query(outer, document);
  return inFrame === undefined ? found : query(inFrame, (found[0] as HTMLIFrameElement | undefined)?.contentDocument);
}

export const nameOf = (element: Element): string => aria.getElementAccessibleName(element, false);
export const descriptionOf = (element: Element): string => aria.getElementAccessibleDescription(element, false);
export const isDisabled = (element: Element): boolean => aria.getAriaDisabled(element);
export const isChecked = (element: Element): boolean => aria.getAriaChecked(element) === true;

/** The page's visible text, with its controls in brackets. */
export function outline(node: Node = document.body): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (!node.checkVisibility()) return '';
  if (node.matches('button, input, select, textarea, [role=tab], [role^=menuitem]')) return `[${nameOf(node)}]`;
  const text = [...node.childNodes]
    .map((child) => outline(child))
    .join(' ')
    .replace(/ +/g, ' ');
  return node.matches('section, aside, dialog, header, nav, main, .xterm-rows > *') ? `\n${text}` : text;
}

export const click = (target: Element, button = 'left'): Promise<void> =>
  user.pointer([{ target }, { target, keys: button === 'right' ? '[MouseRight]' : '[MouseLeft]' }]);

/** Takes Playwright's names of keys, such as `Control+k` or `Space`. */
export async function press(keys: string): Promise<void> {
  const names = keys.split(/(?<=.)\+/).map((name) => (name === 'ControlOrMeta' ? 'Control' : name));
  const last = names.pop() ?? '';
  const special: Record<string, string> = { Space: ' ', '{': '{{', '[': '[[' };
  const key = special[last] ?? (last.length === 1 ? last : `{${last}}`);
  await user.keyboard(names.reduceRight((inner, modifier) => `{${modifier}>}${inner}{/${modifier}}`, key));
}

function setValue(field: Element, value: string, init?: InputEventInit): void {
  // React ignores a value that was set through the element's own property.
  Reflect.set(Object.getPrototypeOf(field), 'value', value, field);
  field.dispatchEvent(new InputEvent('input', { bubbles: true, ...init }));
  field.dispatchEvent(new Event('change', { bubbles: true }));
}

export function fill(field: HTMLElement, text: string): void {
  field.focus();
  setValue(field, text);
}

export function insertText(data: string): void {
  const field = document.activeElement as HTMLTextAreaElement;
  const { value, selectionStart, selectionEnd } = field;
  setValue(field, value.slice(0, selectionStart) + data + value.slice(selectionEnd), { data, inputType: 'insertText' });
}

export function optionOf(list: HTMLSelectElement, wanted: string | number): HTMLOptionElement {
  const option = [...list.options].find(({ value, textContent }, index) =>
    [value, textContent, index].includes(wanted),
  );
  if (option === undefined) throw new Error(`The list has no option ${wanted}.`);
  return option;
}

export const select = (list: HTMLSelectElement, wanted: string | number): void =>
  setValue(list, optionOf(list, wanted).value);

export function upload(input: Element, files: File[]): void {
  Object.assign(input, { files });
  input.dispatchEvent(new Event('change', { bubbles: true }));
}

/** Without layout, the pointer is over the element that the test has last pointed at. */
let pointedAt: Element[] = [];
addEventListener(
  'pointerover',
  (event) => (pointedAt = event.composedPath().filter((each) => each instanceof Element)),
  true,
);
document.elementsFromPoint = () => pointedAt;

const KEY_CODES: Record<string, number> = {
  ...{ Backspace: 8, Tab: 9, Enter: 13, Escape: 27, PageUp: 33, PageDown: 34, End: 35, Home: 36 },
  ...{ ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40, Delete: 46 },
};
/** Any code of a punctuation key makes xterm send the event's `key`. */
const PUNCTUATION = 186;

function keyCodeOf(key: string): number {
  if (/^[a-z\d ]$/i.test(key)) return key.toUpperCase().charCodeAt(0);
  return KEY_CODES[key] ?? (key.length === 1 ? PUNCTUATION : 0);
}

// xterm reads the deprecated codes, which user-event leaves out.
for (const type of ['keydown', 'keyup'] as const)
  addEventListener(type, (event) => Object.defineProperty(event, 'keyCode', { value: keyCodeOf(event.key) }), true);

// happy-dom stamps events with the wall clock, and the page tells a word from two shortcuts by the time between their keys.
addEventListener('keydown', (event) => Object.defineProperty(event, 'timeStamp', { value: performance.now() }), true);

addEventListener(
  'keydown',
  (event) => {
    if (event.key !== 'Escape') return;
    // The page's own listeners come first.
    queueMicrotask(() => {
      const dialog = [...document.querySelectorAll<HTMLDialogElement>('dialog[open]')].at(-1);
      if (!event.defaultPrevented && dialog?.dispatchEvent(new Event('cancel', { cancelable: true }))) dialog.close();
    });
  },
  true,
);

addEventListener('click', ({ target }) => {
  const id = (target as Element).closest?.('[popovertarget]')?.getAttribute('popovertarget');
  if (id) document.getElementById(id)?.togglePopover();
});

// user-event lets Enter press buttons and links, but not a summary.
addEventListener('keypress', ({ key, target, defaultPrevented }) => {
  if (key === 'Enter' && !defaultPrevented && target instanceof HTMLElement && target.matches('summary'))
    target.click();
});

// user-event doesn't move sliders.
addEventListener('keydown', (event) => {
  const slider = event.target;
  if (event.defaultPrevented || !(slider instanceof HTMLInputElement) || slider.type !== 'range') return;
  const [min, max] = [Number(slider.min || 0), Number(slider.max || 100)];
  const [value, step] = [Number(slider.value), Number(slider.step) || 1];
  const next = { Home: min, End: max, ArrowLeft: value - step, ArrowRight: value + step }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  setValue(slider, String(Math.min(max, Math.max(min, next))));
});

/** happy-dom's takes only its own files, and its drag events have none. */
class DataTransfer {
  readonly files: File[] = [];
  readonly types: string[] = [];
  readonly items = Object.assign([] as object[], {
    add: (file: File) => {
      this.types.push('Files');
      this.files.push(file);
      this.items.push({ kind: 'file', getAsFile: () => file, webkitGetAsEntry: () => null });
    },
  });
  readonly #texts = new Map<string, string>();

  setData(type: string, text: string): void {
    this.#texts.set(type, text);
  }

  getData(type: string): string {
    return this.#texts.get(type) ?? '';
  }
}

class DragEvent extends MouseEvent {
  readonly dataTransfer: unknown;

  constructor(type: string, init: DragEventInit = {}) {
    super(type, init);
    this.dataTransfer = init.dataTransfer;
  }
}

/** happy-dom's turns any file but its own into a string. */
class FormDataWithFiles extends FormData {
  readonly #form: HTMLFormElement | undefined;

  constructor(form?: HTMLFormElement, submitter?: HTMLElement) {
    super(form, submitter);
    this.#form = form;
  }

  override get(name: string): FormDataEntryValue | null {
    const field = this.#form?.querySelector<HTMLInputElement>(`input[type=file][name="${name}"]`);
    return field?.files?.[0] ?? super.get(name);
  }
}

Object.assign(window, { DataTransfer, DragEvent, FormData: FormDataWithFiles });
