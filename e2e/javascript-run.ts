import type { Recording } from '../src/sim/session.ts';

/**
 * Runs in the page. It starts the sample operator, and a program whose output would show the browser's stack, mathematics or time zone.
 * Two more pods compete for the cores, one of them at its CPU limit.
 * Helm installs random values, the time and a certificate, and reports endless recursion. Then the machine loses its power.
 */
export async function runJavaScript(): Promise<Recording> {
  const session = window.kubarium.session();
  if (session === undefined) throw new Error('no run is open');
  await session.pause();
  const program = `let depth = 0, list = [];
    for (let n = 0; n < 9999; n++) list = [list];
    for (const f of [function f() { depth++; f() }, () => list.flat(1e9), () => JSON.stringify(list)])
      try { f() } catch (error) { console.log(error.message, depth) }
    console.log(Math.random(), Math.sin(1e9), 7 ** 0.1, String(new Date()));
    for (;;) Date.now()`;
  const load = (name: string, script: string, limits: object): string => {
    const containers = [{ name, image: 'busybox', command: ['sh', '-c', script], resources: { limits } }];
    return `kubectl run ${name} --image=busybox --overrides='${JSON.stringify({ spec: { nodeName: 'worker-1', containers } })}'`;
  };
  const chart = {
    'Chart.yaml': 'apiVersion: v2\nname: dice\nversion: 1.0.0',
    'templates/dice.yaml': `{{ define "loop" }}{{ include "loop" . }}{{ end }}
      {{ if .Values.loop }}{{ include "loop" . }}{{ end }}
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: dice }
      data:
        random: {{ list (randAlphaNum 16) uuidv4 (randInt 0 999) (divf 1 3) | quote }}
        now: {{ now | quote }}
        cert: {{ (genSignedCert "dice" nil (list "dice.example") 30 (genCA "ca" 365)).Cert | quote }}`,
  };
  for (const [name, content] of Object.entries(chart)) {
    const file = { session: 1, kind: 'file', path: `dice/${name}`, text: content.replaceAll(/^ {6}/gm, '') };
    await session.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(file) });
  }
  const lines = [
    load('hog', 'for i in 1 2 3 4 5; do yes > /dev/null & done; wait', {}),
    load('limited', 'while sleep 1; do for i in $(seq 600); do :; done; done', { cpu: '30m' }),
    'kubectl apply -f operator/crd.yaml; kubectl apply -k operator; sleep 2; kubectl apply -f operator/blog.yaml',
    `kubectl run probe --image=node:22-alpine --restart=Never -- node -e '${program.replaceAll('\n', ' ')}'`,
    // The error goes to a file, because the hash covers disk writes.
    'helm install dice ./dice; helm upgrade dice ./dice --set loop=true 2> loop.txt',
    'kubectl wait --for=create deployment/blog --timeout=1m',
    'kubectl wait pod/probe --for=jsonpath={.status.phase}=Failed --timeout=1m',
    // Long lines wrap, and would push the first ones out of a small terminal.
    "kubectl logs probe; clear; echo $(kubectl logs probe | grep -oE 'stack overflow [0-9]+|GMT.[0-9]+|limit of [0-9]+ steps')",
    'echo $(kubectl get deployment blog -o name; kubectl exec limited -- grep nr_thr /sys/fs/cgroup/cpu.stat)',
    // A worker loads md5sum on demand, after it has banned the Math.sin that MD5's library calls.
    "echo $(helm get manifest dice | grep -o 'BEGIN CERT'; grep -o 'nested template calls' loop.txt; printf abc | md5sum | cut -c1-8)",
  ];
  const text = JSON.stringify({ session: 1, kind: 'line', text: lines.join('; ') });
  const { at } = await session.input({ kind: 'text', process: 'laptop/terminal', text });
  await session.runUntil(at + 35_000_000);
  await session.input({ kind: 'fault', command: 'power-off worker-1' });
  await session.runUntil(at + 45_000_000);
  return session.export();
}

/** The terminal's text after `runJavaScript`. */
export const RAN =
  /stack overflow \d{3}.*GMT\+0000.*limit of \d+ steps.*deployment\.apps\/blog\snr_throttled\s[1-9].*BEGIN\sCERT\snested\stemplate\scalls\s90015098/s;
