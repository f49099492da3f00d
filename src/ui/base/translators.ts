// A browser's translator replaces, merges and moves the nodes that React has made. React then throws when it removes one, or it writes new
// text into a node that is no longer in the document. So the page puts React's own nodes back, and the translator translates them again.

/** The fields of React's private tree that the repair reads. e2e/translation.spec.ts fails if a new React changes them. */
interface Fiber {
  readonly stateNode: unknown;
  readonly memoizedProps: unknown;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
}

function fiberOf(node: Node): Fiber | undefined {
  const key = Object.keys(node).find((name) => /^__react(?:Fiber|Container)\$/.test(name));
  return key === undefined ? undefined : Reflect.get(node, key);
}

export function surviveTranslators(): void {
  /** React wanted to change these nodes, or their children, after a translator had. */
  const disturbed = new Set<Node>();
  const note = (node: Node): void => {
    // React's tree is complete after the commit.
    if (disturbed.size === 0) queueMicrotask(repair);
    disturbed.add(node);
  };
  const repair = (): void => {
    // The bar of a class has a root of its own.
    for (const root of document.body.children) {
      const tree = fiberOf(root)?.stateNode as { readonly current?: Fiber } | undefined;
      if (tree?.current !== undefined) restore(tree.current, disturbed);
    }
    disturbed.clear();
  };
  const { removeChild, insertBefore } = Node.prototype;
  Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    if (child.parentNode === this || fiberOf(child) === undefined) return removeChild.call(this, child) as T;
    note(this);
    return child;
  };
  Node.prototype.insertBefore = function <T extends Node>(this: Node, node: T, next: Node | null): T {
    const isLost = next && next.parentNode !== this && fiberOf(next) !== undefined;
    if (isLost) note(this);
    return insertBefore.call(this, node, isLost ? null : next) as T;
  };
  Object.defineProperty(Text.prototype, 'nodeValue', {
    configurable: true,
    get(this: Text) {
      return this.data;
    },
    set(this: Text, text: string | null) {
      const fiber = fiberOf(this);
      // During a commit, one fiber of the pair has the old text.
      const isOwn = !fiber || this.data === fiber.memoizedProps || this.data === fiber.alternate?.memoizedProps;
      if (!isOwn || !this.isConnected) note(this.isConnected ? this : this.getRootNode());
      this.data = text ?? '';
    },
  });
}

/** Restores the children of each element below a fiber that is disturbed or has such a child. Adds the topmost nodes to `nodes`. */
function restore(parent: Fiber, disturbed: ReadonlySet<Node>, nodes: Fiber[] = []): Fiber[] {
  for (let fiber = parent.child; fiber !== null; fiber = fiber.sibling) {
    const node = fiber.stateNode;
    if (!(node instanceof Node)) {
      // The children of a portal stand elsewhere.
      restore(fiber, disturbed, Object.hasOwn(node ?? {}, 'containerInfo') ? [] : nodes);
      continue;
    }
    nodes.push(fiber);
    const children = restore(fiber, disturbed);
    const isDisturbed = disturbed.has(node) || children.some(({ stateNode }) => disturbed.has(stateNode as Node));
    if (isDisturbed && node instanceof Element && !holdsOnlyText(fiber)) refill(node, children);
  }
  return nodes;
}

/** React has no fiber for an element's only text. */
function holdsOnlyText({ memoizedProps }: Fiber): boolean {
  const { children } = memoizedProps as { readonly children?: unknown };
  return typeof children === 'string' || typeof children === 'number';
}

/** Nodes that are in their place stay there, so they keep the focus and their scroll position. */
function refill(parent: Node, children: readonly Fiber[]): void {
  const wanted = children.map(({ stateNode }) => stateNode as Node);
  for (const child of [...parent.childNodes]) if (!wanted.includes(child)) child.remove();
  for (const [index, node] of wanted.entries()) {
    if (node instanceof Text) node.data = String(children[index]?.memoizedProps);
    if (parent.childNodes[index] !== node) parent.insertBefore(node, parent.childNodes[index] ?? null);
  }
}
