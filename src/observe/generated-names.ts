/** The ends that controllers add to names: a template's hash or a time (CronJobs, kubeadm), and a random suffix. Their alphabet has no vowels. */
const GENERATED = /(?:-[bcdfghjklmnpqrstvwxz2456789]{6,10}|-\d{8}|-\d{13})?(?:-[bcdfghjklmnpqrstvwxz2456789]{5})?$/;

/** `web-7957885594-bbm4t` gives `web`. */
export function withoutGeneratedEnds(name: string): string {
  return name.replace(GENERATED, '');
}
