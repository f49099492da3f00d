import { expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { lostNode } from '../../explain/faults/lost-node.ts';
import { Watched } from '../../explain/headline/watched.testing.ts';
import { must } from '../../lib/assert.ts';
import { SECOND } from '../../sim/env.ts';
import { TOUR_MINUTES } from '../saved-work/bookmark.ts';
import { inputs } from '../session/inputs.ts';
import { MANIFEST } from './manifest.ts';
import type { Slide } from './stop.ts';
import { STOP_IDS, STOPS } from './stops.ts';

it('keeps the stop numbers that bookmarks store', () => {
  expect(new Set(STOP_IDS).size).toBe(STOPS.length);
  expect(STOPS[STOP_IDS.indexOf(8)]?.title).toBe('The Service brings visitors to the Pods.');
});

it('reaches every slide, builds all seven cutaways, and kubectl agrees with the claims', async () => {
  const run = await Watched.boot({ cloud: true });
  const { cluster, model } = run;
  const facts = { ...model, epoch: DEFAULT_EPOCH };
  const says = async (what: string, text: string | RegExp) =>
    expect(await cluster.type(`kubectl get ${what}`)).toMatch(text);
  const claims: Record<string, (slide: Slide) => unknown> = {
    'kubectl sends': () => says('deployment shop', '3/3'),
    'Add-ons': () => says('pods -n kube-system', /coredns[^]*kindnet[^]*metrics-server/),
    'Visitors need': ({ text }) => says('service shop', must(/\d+(\.\d+){3}/.exec(text))[0]),
    'That was': () => run.until(/^cp-\d is off, but the cluster still lists the node as Ready/, 10),
    'Then the scheduler': ({ text }) => expect(text).toMatch(/It beat worker-\d by \d\d points/),
    'The only sign': () => says('nodes', /^(?![^]*NotReady)/),
    'After the grace': () => says('endpointslices -o yaml', 'ready: false'),
    'The node also': async ({ drawing }) => {
      const node = drawing?.name === 'lost-node' ? drawing.node : '';
      const taint = must(lostNode(facts, node, 'shop').taint);
      await says(`node ${node} -o yaml`, `key: ${taint.key}`);
      await cluster.runFor(taint.tolerated - taint.age - 2 * SECOND);
      await says('pods', /^(?![^]*Terminating)/);
      await cluster.runFor(4 * SECOND);
      await says('pods', 'Terminating');
    },
    'The toleration': () => says('deployment shop', '3/3'),
    'Of ': ({ text }) =>
      expect(text).toMatch(/^Of \d{3} requests, [1-9]\d* failed and \d+ were slow, none of them after/),
  };
  cluster.input(inputs.file('tour.yaml', MANIFEST));
  const firstSteps = new Map();
  const answers: Record<string, unknown> = {};
  let checked = 0;
  const texts: string[] = [];
  for (const { title, scenes } of STOPS)
    for (const { command: commandOf, slides } of scenes) {
      const command = commandOf?.(facts);
      if (command) expect(slides(facts), `${title} needs its command`).toEqual([]);
      if (command?.startsWith('fault ')) cluster.fault(command.slice('fault '.length));
      else if (command) await cluster.type(command);
      for (let waited = 0; waited < 120 && slides(facts).length === 0; waited++) await cluster.runFor(SECOND);
      expect(slides(facts), title).not.toEqual([]);
      for (const slide of slides(facts)) {
        const { text, inside, drawing, lit, question, answer } = slide;
        texts.push(`${question?.text ?? ''} ${text}`);
        if (question) answers[question.id] = 'open';
        if (answer && answers[answer.question.id] === 'open') answers[answer.question.id] = answer.fact;
        if (inside && !firstSteps.has(inside.view)) firstSteps.set(inside.view, inside.step);
        expect(inside ?? drawing ?? lit?.actors[0], text).toBeDefined();
        for (const [start, check] of Object.entries(claims))
          if (text.startsWith(start)) await Promise.resolve(check(slide)).then(() => checked++);
      }
    }
  // The network's picture begins at the load balancer, after the visitor's own connection, and the runtime's at pause, after the call that the node's showed.
  expect(Object.fromEntries(firstSteps)).toEqual({
    apiserver: 0,
    etcd: 0,
    controllers: 0,
    scheduler: 0,
    node: 0,
    runtime: 2,
    network: 1,
  });
  expect(answers).toEqual({
    'architecture/pod-creator': ['kube-controller-manager'],
    'architecture/kubelet-source': ['kube-apiserver'],
    'architecture/dead-pod-status': ['Running'],
    'architecture/leader-loss': ['none'],
  });
  expect(checked).toBe(Object.keys(claims).length);

  // Reading aloud takes a minute for 130 words, and each picture needs ten more seconds.
  const minutes = texts.join(' ').split(/\s+/).length / 130 + texts.length / 6;
  expect(TOUR_MINUTES).toBe(Math.round(minutes / 5) * 5);
  // Each slide replaces the one before, so it has to name its own subject.
  expect(texts.filter((text) => /^ (It|That(?! was the tour)|Here is that)\b|sees that,/.test(text))).toEqual([]);
});
