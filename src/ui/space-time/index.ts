import type { DiagramOf } from '../../observe/model/target.ts';
import { electionEpisode } from './election.ts';
import type { Episode, NoEpisode } from './episode.ts';
import type { Source } from './records.ts';
import { visitEpisode } from './visit.ts';
import { writeEpisode } from './write.ts';

export function episodeOf(source: Source, of: DiagramOf): Episode | NoEpisode {
  switch (of.kind) {
    case 'write':
      return writeEpisode(source, of.index, of.cause);
    case 'election':
      return electionEpisode(source, of.term);
    case 'visit':
      return visitEpisode(source, of.cause);
  }
}
