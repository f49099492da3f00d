import { loadBalancer } from '../src/infrastructure/load-balancer/load-balancer.ts';
import { serveWorker } from '../src/sim/worker-main.ts';

serveWorker({ 'load-balancer': loadBalancer });
