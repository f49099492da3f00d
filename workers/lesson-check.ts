import { expose } from 'comlink';
import type { LessonChecker } from '../src/course/report.ts';
import { checkLesson } from '../src/course/check/check.ts';
import { findNeeded } from '../src/course/check/needed.ts';

const checker: LessonChecker = { checkLesson, findNeeded };

expose(checker);
