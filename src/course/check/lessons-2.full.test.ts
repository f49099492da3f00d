import { describeLessons, share } from './lessons.testing.ts';

describeLessons(share(1));
