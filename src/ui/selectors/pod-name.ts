/** Fits a Pod's name into so many characters. The ellipsis shows that kubectl needs more: `shop-…xb9f4`. */
export function abbreviated(name: string, room: number): string {
  if (name.length <= room) return name;
  // A controller's Pods differ in the last part of their names.
  const tail = (name.split('-').at(-1) ?? '').slice(-Math.max(1, room - 1));
  const head = name.slice(0, Math.max(0, room - tail.length - 1)).replace(/-[^-]*$/, '-');
  if (name.startsWith('…')) return `…${name.slice(1 - room)}`;
  return `${head.length < 3 ? '' : head}…${tail}`;
}
