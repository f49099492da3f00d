// Models pkg/trafficmngr/iptables of flannel.
import { logText } from '../../../client/klog.ts';
import { SECOND, type Env, type Rule, type RuleMatch, type TableChanges } from '../../../sim/env.ts';

const RESYNC_PERIOD = 5 * SECOND;
const KUBE_PROXY_MARK = { value: 0x4000, mask: 0x4000 };

/** Traffic that enters or leaves the Pod network gets the node's address, so that the replies find their way back. */
export function keepMasqueradeRules(env: Env, network: string, subnet: string): void {
  logText(env, 'I', 'iptables.go:111', 'Setting up masking rules');
  keepChain(env, { table: 'nat', parent: 'POSTROUTING', chain: 'FLANNEL-POSTRTG', comment: 'flanneld masq' }, [
    [{ mark: KUBE_PROXY_MARK }, 'return'],
    [{ source: subnet, destination: network }, 'return'],
    [{ source: network, destination: subnet }, 'return'],
    [{ source: `!${network}`, destination: subnet }, 'return'],
    [{ source: network, destination: '!224.0.0.0/4' }, 'masquerade'],
    [{ source: `!${network}`, destination: network }, 'masquerade'],
  ]);
}

export function keepForwardRules(env: Env, network: string): void {
  logText(env, 'I', 'iptables.go:212', 'Changing default FORWARD chain policy to ACCEPT');
  keepChain(env, { table: 'filter', parent: 'FORWARD', chain: 'FLANNEL-FWD', comment: 'flanneld forward' }, [
    [{ source: network }, 'accept'],
    [{ destination: network }, 'accept'],
  ]);
}

function keepChain(
  env: Env,
  { table, parent, chain, comment }: Record<'table' | 'parent' | 'chain' | 'comment', string>,
  verdicts: readonly (readonly [RuleMatch, 'accept' | 'return' | 'masquerade'])[],
): void {
  const rules = verdicts.map(([match, kind]): Rule => ({ match, comment, target: { kind } }));
  const jump: Rule = { comment, target: { kind: 'jump', chain } };
  const changes: TableChanges = { [table]: { [chain]: { rules }, [parent]: { last: [jump] } } };
  const resync = (): void =>
    env.net.save((tables) => {
      env.after(RESYNC_PERIOD, resync);
      const present = [parent, chain].flatMap((name) => tables[table]?.[name]?.rules ?? []);
      if (present.filter((rule) => rule.comment === comment).length > rules.length) return;
      logText(env, 'I', 'iptables.go:493', 'Some iptables rules are missing; deleting and recreating rules');
      env.net.restore(changes);
    });
  env.net.restore(changes);
  logText(env, 'I', 'iptables.go:358', 'bootstrap done');
  env.after(RESYNC_PERIOD, resync);
}
