// JSON that stores a shared object only once. The cells of one run share most of their recording, so plain JSON would
// exceed the storage quota. The text lists all objects, children first, and `[3]` refers to the one at that index.

const isNested = (value: unknown): value is object => typeof value === 'object' && value !== null;

function mapChildren(parent: object, map: (child: object) => unknown): object {
  const visit = (value: unknown): unknown => (isNested(value) ? map(value) : value);
  if (Array.isArray(parent)) return parent.map(visit);
  return Object.fromEntries(Object.entries(parent).map(([key, value]) => [key, visit(value)]));
}

export function toTabJson(state: object): string {
  const objects: object[] = [];
  const indexes = new Map<object, number>();
  const refer = (value: object): unknown => {
    if (!indexes.has(value)) indexes.set(value, objects.push(mapChildren(value, refer)) - 1);
    return [indexes.get(value)];
  };
  refer(state);
  return JSON.stringify({ objects });
}

export function fromTabJson(text: string): object {
  const { objects = [] } = JSON.parse(text) as { objects?: object[] };
  const restored: object[] = [];
  for (const value of objects) restored.push(mapChildren(value, (reference) => restored[(reference as [number])[0]]));
  return restored.at(-1) ?? {};
}
