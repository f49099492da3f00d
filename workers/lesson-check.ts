import { expose } from 'comlink';
import type { LessonChecker } from '../src/course/report.ts';
import { checkLesson } from '../src/verification/lessons/check.ts';
import { findNeeded } from '../src/verification/lessons/needed.ts';

const checker: LessonChecker = { checkLesson, findNeeded };

expose(checker);
