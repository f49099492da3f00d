// The entry of the bundle that contains every planted bug.
export { randomRaft } from '../../control-plane/etcd/raft/random-raft.testing.ts';
export { etcdPlanOf, planOf, runEtcdPlan, runPlan } from './random-run.ts';
