// Measures how long a student's report takes to reach the teacher's socket, while 100 students report twice a second.
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { bundle } from '../bundle.mjs';
import { root } from '../setup.mjs';

const STUDENTS = 100;
const REPORTS = 10;
/** Milliseconds. A student's page polls this often, which uses up that much of the two seconds that an update may take. */
const POLL_INTERVAL = 500;
const TEXTS = { title: 'A step', goal: 'g'.repeat(300), command: 'c'.repeat(150), error: 'e'.repeat(250) };
const PROGRESS = { item: 1, items: 1, steps: REPORTS, failures: 1, hints: 0, solutions: 0, ...TEXTS };

export async function lab(tree) {
  if (tree !== root) throw new Error('only this commit is measured here');
  const { openClassroom } = await import(pathToFileURL(await bundle('src/class/relay/class.testing.ts')).href);
  const room = await openClassroom();
  try {
    const teacher = await room.teacher();
    teacher.send({ t: 'lab', lab: { title: 'Pods', kind: 'name', source: 'first-pod' } });
    const students = await Promise.all(Array.from({ length: STUDENTS }, () => room.join()));
    const delays = await Promise.all(students.map((student, index) => reportDelays(student, index, teacher)));
    const name = `lab: slowest roster update with ${STUDENTS} students`;
    return [{ name, value: Math.max(...delays.flat()), unit: 'ms', goal: `< ${2_000 - POLL_INTERVAL}` }];
  } finally {
    await room.close();
  }
}

async function reportDelays(student, index, teacher) {
  const { lab } = await student.last('lab', (message) => message.lab !== undefined);
  const name = `Seat ${index}`;
  const delays = [];
  await sleep((index * POLL_INTERVAL) / STUDENTS);
  for (let step = 1; step <= REPORTS; step++) {
    const sentAt = performance.now();
    student.send({ t: 'report', lab: lab.id, report: { name, activity: 'working', progress: { ...PROGRESS, step } } });
    const isShown = (message) => message.lab?.rows.some((row) => row.name === name && row.progress.step >= step);
    delays.push(teacher.last('lab', isShown).then(() => performance.now() - sentAt));
    await sleep(POLL_INTERVAL);
  }
  return Promise.all(delays);
}
