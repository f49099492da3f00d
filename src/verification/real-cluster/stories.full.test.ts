// Replays stories that were recorded on a real cluster. scripts/real-cluster/README.md describes the format.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';

const FOLDER = 'src/verification/real-cluster';

/** Hides ids, addresses, times, repeats and the order of lines. */
function normalise(text: string): string[] {
  const lines = text
    .replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{64}/g, 'ID')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replace(/\b\d+(\.\d+){3}(:\d{5})?/g, 'IP')
    .replace(/back-off \w+ restarting/g, 'back-off restarting')
    // runc's wording changes between versions.
    .replace(/(unable to start container process):.*/g, '$1')
    // A LAN reports a dead machine, while a cloud network stays silent.
    .replace(/connect: no route to host|i\/o timeout/g, 'UNREACHABLE')
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim());
  return [...new Set(lines)].filter(Boolean).sort();
}

/** The real cluster had four workers. The helpers `pod`, `duo` and `on_worker` use only the first. */
const needsAllWorkers = (story: string): boolean =>
  /worker-[2-4]|\b(request|workload|nginx_set|node_rows)\b/.test(story);

async function bootLikeTheRealCluster(workers: number): Promise<Cluster> {
  const cluster = new Cluster({ topology: { controlPlanes: 1, workers, cloud: false } });
  await cluster.boot();
  await cluster.runFor(5 * SECOND);
  await cluster.type(
    `for n in $(seq ${workers}); do ssh worker-$n "crictl pull busybox:1.36; crictl pull nginx:1.27" & done; wait`,
    5 * MINUTE,
  );
  await cluster.save('helpers.sh', readFileSync(`${FOLDER}/helpers.sh`, 'utf8'));
  await cluster.type('. ./helpers.sh');
  if (workers === 4) await cluster.type('kubectl taint node worker-4 visitors:NoSchedule');
  return cluster;
}

const storyIn = (file: string): string => readFileSync(`${FOLDER}/stories/${file}`, 'utf8');
const FILES = readdirSync(`${FOLDER}/stories`);
/** The scenarios and lessons inject the same faults in CI. */
const hasFault = (file: string): boolean => /^fault /m.test(storyIn(file));

it.each(FILES.filter((file) => !hasFault(file)))('%s gets the answers of the real cluster', expectRealAnswers);
it.each(FILES.filter(hasFault))('%s gets the answers of the real cluster @sweep', expectRealAnswers);

async function expectRealAnswers(file: string): Promise<void> {
  const story = storyIn(file);
  const cluster = await bootLikeTheRealCluster(needsAllWorkers(story) ? 4 : 1);
  const differences: string[] = [];
  for (const [, isQuestion, line = '', ignored, recorded = ''] of story.matchAll(
    /^(\? )?([^#>\n].*)\n(! .*\n)?((?:> .*\n)*)/gm,
  )) {
    const typed = line.replace(/^fault isolate/, 'fault partition').replace(/^fault heal .*/, 'fault heal partition');
    const ours = normalise(await cluster.type(typed, 10 * MINUTE));
    if (!isQuestion || ignored) continue;
    const real = normalise(recorded.replace(/^> /gm, ''));
    const lines = [
      ...real.filter((text) => !ours.includes(text)).map((text) => `  real: ${text}`),
      ...ours.filter((text) => !real.includes(text)).map((text) => `  ours: ${text}`),
    ];
    if (lines.length > 0) differences.push(`? ${line}`, ...lines);
  }
  expect(story).toMatch(/^> /m);
  expect(differences.join('\n')).toBe('');
}
