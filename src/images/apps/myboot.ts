import type { ImageContent } from '../../oci/catalogue.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { SECOND } from '../../sim/env.ts';
import { CURL_COMMANDS } from '../../unix/commands/network.ts';
import type { Task } from '../../unix/task.ts';
import { machineMemory } from '../../unix/virtual-files.ts';
import { serviceImage, type Page, type ServiceSpec, type Visit } from './service.ts';

// Red Hat's tutorial breaks this Spring Boot application on purpose: its probes fail, it needs too much memory, and it writes a file.
// Source: redhat-scholars/kubernetes-tutorial, apps/helloworld/springboot (MyRESTController.java).

interface State {
  count: number;
  behaves: boolean;
  lives: boolean;
}

const states = new WeakMap<Task, State>();

function stateOf({ task }: Visit): State {
  const known = states.get(task) ?? { count: 0, behaves: true, lives: true };
  states.set(task, known);
  return known;
}

const GREETINGS: Readonly<Record<string, string>> = { v1: 'Aloha', v2: 'Bonjour' };
const greeting = ({ task }: Visit): string =>
  task.vars.get('GREETING') ?? GREETINGS[task.context.version ?? ''] ?? 'Jambo';

const GREETING_FILE = '/tmp/demo/greeting.txt';
const MIB = 1024 * 1024;

/** This old Java takes a quarter of the machine's memory, whatever the container may use. */
const heapOf = ({ task }: Visit): number => machineMemory(task.env).total / 4;

const gib = (bytes: number): string => `${(bytes / 1024 / MIB).toFixed(1)} GiB`;
const unavailable = (text: string): Page => ({ status: 503, text });

const myboot: ServiceSpec = {
  port: ({ vars }) => Number(vars.get('SERVER_PORT') ?? 8080),
  startup: 3 * SECOND,
  ready: (_, port) => [
    `Tomcat started on port(s): ${port} (http) with context path ''`,
    'Started HellobootApplication',
  ],
  routes: {
    '/': (visit) => {
      const state = stateOf(visit);
      return `${greeting(visit)} from Spring Boot! ${++state.count} on ${visit.task.context.hostname}\n`;
    },
    '/health': (visit) => (stateOf(visit).behaves ? 'I am fine, thank you\n' : unavailable('Bad')),
    '/misbehave': (visit) => {
      stateOf(visit).behaves = false;
      return 'Misbehaving';
    },
    '/behave': (visit) => {
      stateOf(visit).behaves = true;
      return "Ain't Misbehaving";
    },
    '/alive': (visit) =>
      stateOf(visit).lives ? "It's Alive! (Frankenstein)\n" : unavailable('All dead, not mostly dead (Princess Bride)'),
    '/shot': (visit) => {
      stateOf(visit).lives = false;
      return 'I have been shot in the head';
    },
    '/sysresources': (visit) => ` Memory: ${Math.floor(heapOf(visit) / MIB)} Cores: 4\n`,
    '/consume': async (visit) => {
      const heap = heapOf(visit);
      visit.task.memory(0.8 * heap);
      await visit.task.work(2 * SECOND);
      return `Allocated about 80% (${gib(0.8 * heap)}) of the max allowed JVM memory size (${gib(heap)})\n`;
    },
    '/configure': ({ task }) => {
      const value = (name: string): string => task.vars.get(name) ?? 'Default';
      return `Configuration for : ${task.context.hostname}\ndatabaseConn=${value('DBCONN')}\nmsgBroker=${value('MSGBROKER')}\ngreeting=${value('GREETING')}\nlove=${value('LOVE')}\n`;
    },
    '/appendgreetingfile': (visit) => {
      const { fs } = visit.task;
      if (fs.kind('/tmp/demo') === undefined) return { status: 500, text: 'java.io.FileNotFoundException\n' };
      const text = fs.kind(GREETING_FILE) === 'file' ? fs.read(GREETING_FILE) : '';
      fs.write(GREETING_FILE, text + greeting(visit));
      return greeting(visit);
    },
    '/readgreetingfile': ({ task }) => (task.fs.kind(GREETING_FILE) === 'file' ? task.fs.read(GREETING_FILE) : ''),
  },
};

export const services: Readonly<Record<string, ImageContent>> = {
  server: serviceImage('java', myboot, { ...DEBIAN_COMMANDS, ...CURL_COMMANDS }),
};
