// The only script that runs in the frame. It shows the sanitized pages that it receives, and reports links, forms and keys.
// The policies allow it by its hash, so after any change here, run script-hash.test.ts with UPDATE=1.
'use strict';
{
  // A form's fields hide its properties: with <input name="reset">, form.reset is that field. Prototypes aren't affected.
  const get = (node, name) => Reflect.get(Object.getPrototypeOf(node), name, node);
  const call = (node, name, ...args) => get(node, name).apply(node, args);
  const report = (message) => parent.postMessage(message, '*');
  const { documentElement: root, head } = document;
  const ownHead = [...head.querySelectorAll('meta, style')];
  let shownUrl;

  // Hides the body's message, which says that this script was blocked.
  root.hidden = true;

  /** The first field's name tells a form's wrapper from its siblings, so that it's kept when they come and go. */
  function keyOf(node) {
    if (!(node instanceof Element)) return node.nodeName;
    const field = call(node, 'querySelector', 'input, textarea, select')?.name;
    return [
      get(node, 'nodeName'),
      call(node, 'getAttribute', 'name'),
      call(node, 'getAttribute', 'type'),
      field,
    ].join();
  }

  /** Changes only what differs, which preserves the focus, typed text, scroll positions and a click in progress. */
  function patch(live, next) {
    if (!(live instanceof Element)) {
      if (live.data !== next.data) live.data = next.data;
      return;
    }
    for (const name of call(live, 'getAttributeNames')) {
      const isToggledByUser = name === 'open' && live instanceof HTMLDetailsElement;
      if (!call(next, 'hasAttribute', name) && !isToggledByUser) call(live, 'removeAttribute', name);
    }
    for (const attribute of get(next, 'attributes')) {
      const isSame = call(live, 'getAttribute', attribute.name) === attribute.value;
      if (!isSame) call(live, 'setAttributeNodeNS', attribute.cloneNode());
    }
    patchChildren(live, next);
  }

  function patchChildren(live, next) {
    const unused = new Map();
    for (const child of [...get(live, 'childNodes')].reverse()) {
      const key = keyOf(child);
      if (!unused.has(key)) unused.set(key, []);
      unused.get(key).push(child);
    }
    const pairs = [...get(next, 'childNodes')].map((child) => [unused.get(keyOf(child))?.pop(), child]);
    for (const child of [...unused.values()].flat()) call(child, 'remove');
    let position = get(live, 'firstChild');
    for (const [kept, child] of pairs) {
      // Moving an element would drop its focus, so the text before it makes way instead.
      while (kept instanceof Element && position instanceof Text) {
        const text = position;
        position = text.nextSibling;
        text.remove();
      }
      if (kept === position) position = get(position, 'nextSibling');
      else call(live, 'insertBefore', kept ?? child, position);
      if (kept !== undefined) patch(kept, child);
    }
  }

  function scrollToFragment(fragment) {
    const names = [fragment, new URLSearchParams(`name=${fragment}`).get('name')];
    const anchors = [...call(root, 'querySelectorAll', '[id], a[name]')];
    const target = anchors.find((anchor) => names.includes(get(anchor, 'id') || get(anchor, 'name')));
    // scrollIntoView would scroll the pages around the frame too.
    if (target !== undefined) scrollBy(0, call(target, 'getBoundingClientRect').top);
    else if (fragment === '' || fragment === 'top') scrollTo(0, 0);
  }

  addEventListener('message', ({ source, data }) => {
    if (source !== parent) return;
    const next = new DOMParser().parseFromString(data.html, 'text/html');
    get(next, 'head').prepend(...ownHead.map((element) => element.cloneNode(true)));
    const isNewAddress = data.url !== shownUrl;
    shownUrl = data.url;
    if (isNewAddress) get(document, 'body').replaceChildren();
    patch(root, get(next, 'documentElement'));
    if (!isNewAddress) return;
    scrollTo(0, 0);
    if (data.url.includes('#')) scrollToFragment(data.url.slice(data.url.indexOf('#') + 1));
  });

  const linkOf = (event) =>
    event.composedPath().find((node) => node instanceof Element && call(node, 'matches', ':any-link'));

  addEventListener('click', (event) => {
    const link = linkOf(event);
    if (link === undefined) return;
    event.preventDefault();
    const href = link.getAttribute('data-kubarium-href') ?? '';
    if (href.startsWith('#')) scrollToFragment(href.slice(1));
    else report({ do: 'follow', href });
  });

  for (const type of ['auxclick', 'dragstart', 'contextmenu'])
    addEventListener(type, (event) => linkOf(event) && event.preventDefault());

  // The real browser would leave Kubarium to show a dropped file.
  for (const type of ['dragover', 'drop']) addEventListener(type, (event) => event.preventDefault());

  addEventListener('submit', (event) => {
    const { target: form, submitter } = event;
    const setting = (own, override) => submitter?.getAttribute(override) ?? call(form, 'getAttribute', own) ?? '';
    const method = setting('method', 'formmethod').toUpperCase();
    if (method === 'DIALOG') return;
    event.preventDefault();
    report({
      do: 'submit',
      action: setting('data-kubarium-action', 'data-kubarium-formaction'),
      method: method === 'POST' ? method : 'GET',
      enctype: setting('enctype', 'formenctype').toLowerCase(),
      fields: [...new FormData(form, submitter)],
    });
    // The response is often the same page, which would otherwise keep what was typed.
    call(form, 'reset');
  });

  addEventListener('keydown', (event) => {
    const { key, shiftKey, ctrlKey, metaKey } = event;
    if (key !== 'Escape' && key !== 'F6' && !(key === 'k' && (ctrlKey || metaKey))) return;
    event.preventDefault();
    report({ do: 'key', key, shiftKey });
  });
}
