import { describeLessons, QUICK } from './lessons.testing.ts';

describeLessons(QUICK);
