// The names that Moodle and Canvas give to students' files when a teacher downloads all submissions.

export type Platform = 'Moodle' | 'Canvas';

export interface Uploader {
  /** The name of the student or of their group. */
  readonly name: string;
  /** Canvas's user ID, or Moodle's participant number or group ID. */
  readonly id: string;
}

/** NAME_ID_assignsubmission_file, as a folder or a prefix. See mod/assign/classes/downloader.php. */
const MOODLE = /(?:^|[/\\])([^/\\]*?)_(\d+)_assignsubmission_/;
/** NAME[_LATE]_USER_ATTACHMENT_FILE. Anonymous downloads have no user ID. See lib/content_zipper.rb. */
const CANVAS = /(?:^|[/\\])(?!(?:LATE_)?anon_)([\p{L}\p{M}\d_-]+?)_(?:LATE_)?(\d+)_\d+_[^/\\]+$/u;

/** Both patterns take the first ID, because the student chooses the rest of the name. */
export function uploaderOf(path: string, platform?: Platform): Uploader | undefined {
  if (platform === undefined) return uploaderOf(path, 'Moodle') ?? uploaderOf(path, 'Canvas');
  const [, name = '', id] = (platform === 'Moodle' ? MOODLE : CANVAS).exec(path) ?? [];
  return id === undefined ? undefined : { name, id };
}
