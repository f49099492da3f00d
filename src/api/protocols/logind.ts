/** The kubelet writes here how long a machine that shuts down waits for its pods: `InhibitDelayMaxSec` of systemd-logind. */
export const DELAY_FILE = '/etc/systemd/logind.conf.d/99-kubelet.conf';
