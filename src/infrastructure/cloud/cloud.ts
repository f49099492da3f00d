import type { Program } from '../../sim/env.ts';
import { serveApi } from './api-server.ts';
import { Disks } from './disks.ts';
import { Instances } from './instances.ts';
import { LoadBalancers } from './load-balancers.ts';
import { Routes } from './routes.ts';
import { zones } from './zones.ts';

/** The cloud that rents out the machines. Clients use its API (client/cloud-client). */
export const cloud: Program = (env) => {
  const disks = new Disks(env);
  serveApi(env, {
    disks,
    instances: new Instances(env, disks),
    'load-balancers': new LoadBalancers(env),
    routes: new Routes(env),
    zones: zones(env),
  });
};
