import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { lessonName } from '../header.ts';

const FOLDER = fileURLToPath(new URL('../../exam-tasks/', import.meta.url));

export const TASK_TEXTS: ReadonlyMap<string, string> = new Map(
  readdirSync(FOLDER)
    .sort()
    .map((file) => [lessonName(file), readFileSync(`${FOLDER}${file}`, 'utf8')]),
);
