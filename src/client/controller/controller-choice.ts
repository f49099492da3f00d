// `--controllers=*,-taint-eviction-controller`. Models k8s.io/controller-manager/app's IsControllerEnabled.

/** Older names that differ from the present ones by more than dashes and the last word. */
const ALIASES: Readonly<Record<string, string>> = {
  attachdetach: 'persistentvolumeattachdetach',
  csrapproving: 'certificatesigningrequestapproving',
  csrcleaner: 'certificatesigningrequestcleaner',
  csrsigning: 'certificatesigningrequestsigning',
  endpoint: 'endpoints',
  horizontalpodautoscaling: 'horizontalpodautoscaler',
  podgc: 'podgarbagecollector',
  pvcprotection: 'persistentvolumeclaimprotection',
  pvprotection: 'persistentvolumeprotection',
  replication: 'replicationcontroller',
  rootcacertpublisher: 'rootcacertificatepublisher',
  route: 'noderoute',
  service: 'servicelb',
};

/** `*` does not include them. */
const OFF_BY_DEFAULT = ['bootstrapsigner', 'tokencleaner'];

/** The same text for a controller's name and its older name. */
function keyOf(name: string): string {
  const key = name.replace(/-controller$/, '').replaceAll('-', '');
  return Object.hasOwn(ALIASES, key) ? (ALIASES[key] ?? key) : key;
}

/** `listed`: the items of the flag. `unknown`: those that name none of these controllers. */
export function chooseControllers<T extends { readonly name: string }>(
  all: readonly T[],
  listed: readonly string[],
): { readonly enabled: readonly T[]; readonly unknown: readonly string[] } {
  const named = listed.filter((item) => item !== '*');
  const hasDefaults = listed.length === 0 || listed.includes('*');
  const enabled = all.filter(({ name }) => {
    const item = named.find((each) => keyOf(each) === keyOf(name));
    return item === undefined ? hasDefaults && !OFF_BY_DEFAULT.includes(keyOf(name)) : !item.startsWith('-');
  });
  return { enabled, unknown: named.filter((item) => !all.some(({ name }) => keyOf(name) === keyOf(item))) };
}
