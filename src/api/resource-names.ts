/** Resources of device plugins, and those that users advertise. They cannot be overcommitted. */
export function isExtendedResource(name: string): boolean {
  return name.includes('/') && !name.startsWith('kubernetes.io/') && !name.includes('.kubernetes.io/');
}

export const isHugePages = (name: string): boolean => name.startsWith('hugepages-');

/** The resources that `spec.resources` can set for a whole Pod. */
export const isPodLevelResource = (name: string): boolean => name === 'cpu' || name === 'memory' || isHugePages(name);
