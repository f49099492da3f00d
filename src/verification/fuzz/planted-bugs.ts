import type { FaultStyle } from './faults.ts';

/**
 * Bugs that the random runs must find. Each changes one place of the product, but only in a separate bundle (planted-bugs.full.test.ts).
 * The product itself has no switches for them.
 */
export interface Change {
  readonly file: string;
  /** Occurs once in the file. It is an expression, a property (`name: value`), or whole statements that end with a semicolon and declare nothing. */
  readonly find: string;
  readonly replace: string;
}

export interface PlantedBug extends Change {
  readonly name: string;
  /** The invariant, the check at a run's end or the property of Raft that must fail. Another failure does not count. */
  readonly caughtBy: string;
  /** A second change that makes the bug show more often. */
  readonly where?: Change;
  /** First seed (default 1), number of seeds, and minutes with faults. */
  readonly from?: number;
  readonly seeds: number;
  readonly minutes: number;
  /** For runs of a whole cluster: the style of faults. */
  readonly faults?: FaultStyle;
  /** Runs a whole cluster, etcd alone (etcd-run.ts, a hundredth of the cost) or Raft alone (milliseconds). */
  readonly runs: 'cluster' | 'etcd' | 'raft';
  /** For runs of Raft alone: members are added and removed all the time. */
  readonly changesMembers?: boolean;
}

const LATE_POD_WATCH: Change = {
  file: 'client/create-informer.ts',
  find: 'env.because(cause, () => applyEvent(type, object));',
  replace:
    "const apply = () => env.because(cause, () => applyEvent(type, object));\nif (resource.kind === 'Pod') env.after(500_000, apply); else apply();",
};

export const plantedBugs: readonly PlantedBug[] = [
  {
    name: 'a leader commits entries of earlier terms by counting, in Raft alone',
    caughtBy: 'Leader Completeness',
    file: 'control-plane/etcd/raft/core.ts',
    find: 'if (core.log.term(index) !== core.term) return false;',
    replace: '',
    seeds: 600,
    minutes: 0,
    runs: 'raft',
  },
  {
    name: 'a vote is answered before it is on disk, in Raft alone',
    caughtBy: 'Election Safety',
    file: 'control-plane/etcd/raft/test-network.ts',
    find: 'if (messagesSent) this.post(ready.messages);',
    replace:
      "if (messagesSent) this.post(ready.messages);\n    this.post(ready.messagesAfterPersist.filter(({ type }) => type === 'MsgVoteResp'));",
    seeds: 600,
    minutes: 0,
    runs: 'raft',
  },
  {
    name: 'voters change without a joint configuration, in Raft alone',
    caughtBy: 'Leader Completeness',
    file: 'control-plane/etcd/raft/conf-change.ts',
    find: "if (change.transition !== 'auto' || change.changes.length > 1) return enterJoint(from, change);",
    replace: 'return changed(from, change.changes);',
    where: {
      file: 'control-plane/etcd/raft/conf-change.ts',
      find: 'core.pendingChange > core.log.applied',
      replace: 'false',
    },
    seeds: 300,
    minutes: 0,
    runs: 'raft',
    changesMembers: true,
  },
  {
    name: 'a leader commits entries of earlier terms by counting',
    caughtBy: 'leader commits its own term',
    file: 'control-plane/etcd/raft/core.ts',
    find: 'if (core.log.term(index) !== core.term) return false;',
    replace: '',
    // With one entry per message, entries of different terms are acknowledged separately, as large ones always are.
    where: {
      file: 'control-plane/etcd/server/raft-node.ts',
      find: 'maxSizePerMessage: MAX_SIZE_PER_MESSAGE',
      replace: 'maxSizePerMessage: 1',
    },
    seeds: 8,
    minutes: 1 / 3,
    runs: 'etcd',
  },
  {
    name: 'what the network delivers twice is received twice',
    caughtBy: 'watch ordered',
    file: 'sim/kernel/transport.ts',
    find: 'message.packet === out.received + 1',
    replace: 'message.packet <= out.received + 1',
    where: {
      file: 'sim/kernel/transport.ts',
      find: 'out.received = message.packet;',
      replace: 'out.received = Math.max(out.received, message.packet);',
    },
    seeds: 4,
    minutes: 1 / 3,
    runs: 'etcd',
  },
  {
    name: 'a vote is cast without being written down',
    caughtBy: 'terms only grow',
    file: 'control-plane/etcd/server/raft-node.ts',
    find: 'this.storage.save(ready.hardState, ready.entries)',
    replace: 'this.storage.save(undefined, ready.entries)',
    seeds: 3,
    minutes: 1 / 3,
    runs: 'etcd',
  },
  {
    name: 'fsync lies',
    caughtBy: 'terms only grow',
    file: 'sim/kernel/disk.ts',
    find: 'for (const [path, text] of snapshot) settle(disk, path, text);',
    replace: '',
    seeds: 3,
    minutes: 1 / 3,
    runs: 'etcd',
  },
  {
    name: 'a watch of etcd skips a revision',
    caughtBy: 'watch resumable',
    file: 'control-plane/etcd/mvcc/watch.ts',
    find: 'if (change.main < watcher.minRevision) return;',
    replace: 'if (change.main < watcher.minRevision || change.main % 61 === 0) return;',
    seeds: 3,
    minutes: 1 / 3,
    runs: 'etcd',
  },
  {
    name: 'a lease of leadership never runs out',
    caughtBy: 'endpoints are ready',
    file: 'client/leader-election.ts',
    find: "holder() !== '' && observedAt + (observed?.spec.leaseDurationSeconds ?? 0) * SECOND > env.uptime()",
    replace: "holder() !== ''",
    seeds: 2,
    minutes: 2,
    faults: 'leaders',
    runs: 'cluster',
  },
  {
    name: 'leaders compare clocks',
    caughtBy: 'lease handover',
    file: 'client/leader-election.ts',
    find: "holder() !== '' && observedAt + (observed?.spec.leaseDurationSeconds ?? 0) * SECOND > env.uptime()",
    replace:
      "holder() !== '' && env.now() % 1_000_000_000_000_000 >= 0 && Number(observed?.spec.renewTime?.slice(14, 16)) * 60 + Number(observed?.spec.renewTime?.slice(17, 19)) + 15 > Math.floor(env.now() / SECOND) % 3600",
    from: 2,
    seeds: 1,
    minutes: 2,
    faults: 'clocks',
    runs: 'cluster',
  },
  {
    name: 'a quorum read is answered from the cache',
    caughtBy: 'linearizable',
    file: 'control-plane/kube-apiserver/handlers/read.ts',
    find: 'object = await server.store.get(key, cache.get(key));',
    replace: 'object = cache.get(key);',
    // etcd's watch events arrive 50 ms late.
    where: {
      file: 'control-plane/kube-apiserver/storage/watch-hub.ts',
      find: 'response: (response) => this.#receive(response)',
      replace: 'response: (response) => void this.#env.after(50_000, () => this.#receive(response))',
    },
    from: 3,
    seeds: 1,
    minutes: 2,
    runs: 'cluster',
  },
  {
    name: 'the scheduler forgets the pods that it has assumed',
    caughtBy: 'nodes not overcommitted',
    file: 'control-plane/kube-scheduler/cache.ts',
    find: 'this.#place({ ...pod, spec: { ...pod.spec, nodeName: node } }, node);',
    replace: '',
    // The watch of pods is late, so the scheduler sees no binding in time, however fast the API server is.
    where: LATE_POD_WATCH,
    // Six demanding pods start at once, and the only worker has room for five.
    from: 142,
    seeds: 1,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'the API server checks a quota but does not charge it',
    caughtBy: 'quotas hold',
    file: 'control-plane/kube-apiserver/admission/resource-quota.ts',
    find: 'if (dryRun) return;',
    replace: 'if (!dryRun) return;',
    // The first two seeds have no quota.
    from: 3,
    seeds: 4,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'a disk is attached before another machine has released it',
    caughtBy: 'one machine per disk',
    file: 'control-plane/kube-controller-manager/controllers/persistent-volume/attachments.ts',
    find: 'attachments.length > 0 && isExclusive(volume)',
    replace: 'attachments.length > 99 && isExclusive(volume)',
    where: {
      file: 'infrastructure/cloud/disks.ts',
      find: 'present !== undefined && present !== machine',
      replace: "present === 'none'",
    },
    // The first two seeds have no disk.
    from: 3,
    seeds: 4,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'an eviction needs no budget',
    caughtBy: 'budgets hold',
    file: 'control-plane/kube-apiserver/subresources/disruption-budget.ts',
    find: 'left === 0',
    replace: 'left === undefined',
    from: 20,
    seeds: 1,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'a Job starts as many pods as may run at a time',
    caughtBy: 'completions hold',
    file: 'control-plane/kube-controller-manager/controllers/job-controller.ts',
    find: 'return Math.max(0, Math.min(completions - succeeded, parallelism));',
    replace: 'return parallelism;',

    seeds: 1,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'a kubelet reports the end of a pod before its containers have ended',
    caughtBy: 'one pod per name',
    file: 'node/kubelet/status-manager.ts',
    find: 'finished && !isStatic(pod) && latest.metadata.deletionTimestamp !== undefined',
    replace: '!isStatic(pod) && latest.metadata.deletionTimestamp !== undefined',
    from: 67,
    seeds: 1,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'the kernel ignores limits on memory',
    caughtBy: 'memory limits hold',
    file: 'unix/control-group.ts',
    find: 'wanted <= allowed',
    replace: 'wanted > 0',
    from: 9,
    seeds: 1,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'a restarted kubelet believes that nothing runs',
    caughtBy: 'no pod runs twice',
    file: 'node/kubelet/pleg.ts',
    find: 'if (this.#listedAt > after) return Promise.resolve(this.get(uid));',
    replace:
      'if (!this.#cache.has(`seen ${uid}`)) { this.#cache.set(`seen ${uid}`, emptyStatus(uid)); return Promise.resolve(emptyStatus(uid)); }\nif (this.#listedAt > after) return Promise.resolve(this.get(uid));',
    seeds: 3,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'endpoints are never removed',
    caughtBy: 'settles when healed',
    file: 'control-plane/kube-controller-manager/endpoint-slices.ts',
    find: 'left.get(id)',
    replace: 'left.get(id) ?? endpoint',
    seeds: 2,
    minutes: 3,
    runs: 'cluster',
  },
  {
    name: 'the garbage collector takes an owner for gone that it has not heard of',
    caughtBy: 'collected have no owner',
    file: 'control-plane/kube-controller-manager/controllers/garbage-collector-controller.ts',
    find: 'if (latest === undefined) return graph.removed(node.uid);',
    replace: 'if (node.virtual || latest === undefined) return graph.removed(node.uid);',
    // The watch of the owners' kind is late. Watches of two kinds have no common order.
    where: {
      file: 'client/create-informer.ts',
      find: 'if (change !== undefined) for (const handler of [...handlers]) handler(change.object, change.old);',
      replace:
        "const tell = (): void => { if (change !== undefined) for (const handler of [...handlers]) handler(change.object, change.old); };\nif (resource.kind === 'ConfigMap') env.after(500_000, tell); else tell();",
    },
    seeds: 2,
    minutes: 1,
    runs: 'cluster',
  },
  {
    name: 'a controller writes a status that is as it should be',
    caughtBy: 'at rest',
    file: 'control-plane/kube-controller-manager/controllers/replicaset-controller.ts',
    find: 'deepEqual(status, rs.status)',
    replace: 'deepEqual(status, rs)',
    seeds: 1,
    minutes: 1,
    runs: 'cluster',
  },
  {
    name: 'controllers act before they see what they wrote',
    caughtBy: 'replicas within limits',
    file: 'client/controller/perform.ts',
    find: 'if (!isHolding(key)) return true;',
    replace: 'return true;',
    // The watch of pods is late, so the next check misses new pods.
    where: LATE_POD_WATCH,
    seeds: 1,
    minutes: 1,
    runs: 'cluster',
  },
];
